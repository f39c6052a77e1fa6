package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.shadow.ElementRuns;
import dev.redflag.runtime.shadow.Grants;
import dev.redflag.runtime.shadow.Permit;
import dev.redflag.runtime.shadow.ReadPlanes;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.HotState;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.ReservedStackAccess;
import org.jspecify.annotations.Nullable;

/**
 * Rule 2: a thread that keeps using a chunk of a table shadow gets a {@link Permit} for it, and
 * then records its accesses at hot sites without a check.
 *
 * <p>The permit is exclusive if the chunk's whole history happens before the thread. It is for
 * reads if all writes do, and each location is then made read-shared. A release changes neither
 * fact. Every other access to the chunk takes its lock, and revokes the permits that it conflicts
 * with before it looks at the words.
 *
 * <p>Under a permit, a word names the last site of its epoch instead of the first. It never
 * replaces a word that the project's code has recorded in the same epoch.
 */
public final class Permits {
  /** The accesses without a permit that pay for a grant, apart from its look at the words. */
  private static final int MIN_MISSES = HotSites.LIMITS.period() / 4;

  /** Each second setback doubles the accesses before the next grant, at most this often. */
  private static final int MAX_DOUBLINGS = HotSites.LIMITS.period() > 1 ? 5 : 0;

  private static final int COUNT_BITS = 16;
  private static final int COUNT_MASK = (1 << COUNT_BITS) - 1;

  private Permits() {}

  /** Returns true if the thread has read a location under its permit, in its present epoch. */
  @ForceInline
  public static boolean hasRead(ThreadState t, TableShadow shadow, int location) {
    return HotSites.ON
        && location >= 0
        && location < shadow.length()
        && t.isPresent(held(t, shadow.grants(location)).lastRead(location));
  }

  @ForceInline
  private static Permit held(ThreadState t, @Nullable Grants grants) {
    return grants == null ? Permit.NONE : grants.of(t.number);
  }

  /**
   * Records accesses to the locations {@code from}, {@code from + stride} and so on before {@code
   * to}, as far as the thread has or gets permits. All of them exist.
   *
   * @return the first of these locations that is not recorded, which may be {@code to} or more
   */
  @ForceInline
  public static int record(
      ThreadState t, TableShadow shadow, int from, int to, int stride, int site, boolean write) {
    return HotSites.isHot(site) && t.heldReads == null
        ? recordAtHotSite(t, shadow, from, to, stride, site, write)
        : from;
  }

  @DontInline
  private static int recordAtHotSite(
      ThreadState t, TableShadow shadow, int from, int to, int stride, int site, boolean write) {
    int i = from;
    while (i < to) {
      int end = Math.min(to - 1, i | (TableShadow.CHUNK - 1)) + 1;
      int step = Math.min(stride, TableShadow.CHUNK);
      int count = stride == 1 ? end - i : (end - i - 1) / step + 1;
      Permit permit = find(t, shadow, i, (count + 3) / 4, write);
      if (!permit.covers(write)
          || !permit.tryFill(i, end, step, Epoch.at(t.useEpoch(), site), write)) {
        break;
      }
      PermitCache.put(t, shadow, i, permit);
      i = (int) Math.min(Integer.MAX_VALUE, i + (long) count * stride);
    }
    if (i != from && !Passes.trySkipTrace(t, site)) {
      int added = t.history.added();
      Stacks.remember(t, site);
      t.history.noteObject(added, shadow.hash());
    }
    return i;
  }

  /**
   * Returns the thread's permit for a chunk. If it has none, it counts the accesses. Those of a
   * range count less, because they are cheaper.
   */
  @ForceInline
  private static Permit find(
      ThreadState t, TableShadow shadow, int location, int accesses, boolean write) {
    Grants grants = shadow.grants(location);
    Permit permit = held(t, grants);
    if (permit.covers(write) || shadow.words(location) == null || t.number > Grants.MAX_THREAD) {
      return permit;
    }
    int doublings = grants == null ? 0 : Math.min(MAX_DOUBLINGS, grants.setbacks() / 2);
    return isDue(t.hot, shadow, location, accesses, doublings)
        ? grant(t, shadow, location, write)
        : Permit.NONE;
  }

  @ForceInline
  private static boolean isDue(
      HotState state, TableShadow shadow, int location, int accesses, int doublings) {
    if (state.misses.length == 0) {
      if (state.missesWithoutCounts++ < 16 * MIN_MISSES) {
        return false; // Short-lived threads get no permits.
      }
      state.misses = new int[HotState.PERMIT_SLOTS];
    }
    int chunk = location >>> TableShadow.CHUNK_BITS;
    int slot = (shadow.hash() + chunk) & (state.misses.length - 1);
    int tag = shadow.hash() & ~COUNT_MASK;
    int entry = state.misses[slot];
    int count = ((entry & ~COUNT_MASK) == tag ? entry & COUNT_MASK : 0) + accesses;
    boolean isDue = count > (MIN_MISSES + MIN_MISSES * shadow.chunkSize(chunk) / 128) << doublings;
    state.misses[slot] = tag | (isDue ? 0 : count);
    return isDue;
  }

  /** Gives a thread the permit that a chunk's history allows, which may be {@link Permit#NONE}. */
  @DontInline
  @ReservedStackAccess
  public static Permit grant(ThreadState t, TableShadow shadow, int location, boolean write) {
    if (t.number > Grants.MAX_THREAD
        || t.heldReads != null
        || shadow.hasRaced
        || !shadow.isKept()
        || ShadowRoom.isShort()) {
      return Permit.NONE;
    }
    ElementRuns ranges = shadow.makeRuns(location);
    ranges.lock();
    try {
      long[] words = shadow.words(location);
      if (words == null || ranges.count() > 0 || ranges.isFolded()) {
        return Permit.NONE;
      }
      Grants grants = ranges.makeGrants();
      grants.revokeFor(t.number, write);
      ranges.open();
      boolean isPossible = shadow.atomics() == null && !grants.isExclusive();
      Permit permit =
          isPossible ? create(t, shadow, words, location, grants.isEmpty(), write) : Permit.NONE;
      if (permit.covers(write)) {
        grants.add(t.number, permit);
        HotCounts.PERMITS.add();
      } else {
        grants.refuse();
      }
      return permit;
    } finally {
      ranges.unlock();
    }
  }

  private static Permit create(
      ThreadState t,
      TableShadow shadow,
      long[] words,
      int location,
      boolean isFirst,
      boolean write) {
    if (isFirst && areKnown(t, words, 1)) {
      return new Permit(location, words, true);
    } else if (write || !areKnown(t, words, 2) || !tryShare(shadow, words, location)) {
      return Permit.NONE;
    }
    int last = (location & -TableShadow.CHUNK) + words.length / 2 - 1;
    long[] plane = shadow.makeReadPlanes().get(t.number).wordsUpTo(last);
    return areKnown(t, plane, 1) ? new Permit(location, plane, false) : Permit.NONE;
  }

  /**
   * Revokes the permits of a locked chunk that conflict with an access in the ordinary way. An
   * access by the project's code also ends its own thread's permit.
   *
   * @param t null if the access is only checked
   */
  public static void revokeFor(
      @Nullable ThreadState t, ElementRuns ranges, int site, boolean write) {
    Grants grants = ranges.grants();
    if (grants == null) {
      return;
    } else if (t != null && !HotSites.isEligible(site) && held(t, grants).covers(false)) {
      grants.revoke(t.number);
    }
    grants.revokeFor(t == null ? -1 : t.number, write);
  }

  /**
   * Returns true if some words happen before a thread, and a permit would hide no access by the
   * project's code in the present epoch. No shared or locked word happens before a thread.
   */
  private static boolean areKnown(ThreadState t, long[] words, int step) {
    long known = Epoch.NONE;
    long previous = Epoch.NONE;
    for (int i = 0; i < words.length; i += step) {
      long word = words[i];
      if (word == known || word == previous || word == Epoch.NONE) {
        continue;
      } else if (Epoch.isShared(word)
          || !t.knows(word)
          || (t.isPresent(word) && !HotSites.isEligible(Epoch.site(word)))) {
        return false;
      }
      previous = known;
      known = word;
    }
    return true;
  }

  /** Makes each location of a chunk read-shared, so that a writer looks at the planes. */
  private static boolean tryShare(TableShadow shadow, long[] words, int location) {
    ReadPlanes planes = shadow.makeReadPlanes();
    int first = location & -TableShadow.CHUNK;
    for (int i = 1; i < words.length; i += 2) {
      long r = words[i];
      if (Epoch.isShared(r)) {
        continue;
      } else if (r != Epoch.NONE) {
        planes.putFirst(first + i / 2, r);
      }
      if (!Memory.U.compareAndSetLong(words, Memory.LONGS + ((long) i << 3), r, Epoch.SHARED)) {
        return false;
      }
    }
    return true;
  }
}
