package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.shadow.Footprint;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.CheckedRanges;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.Nullable;

/**
 * Rule 4: while the accesses to an array are {@linkplain ArrayOrder ordered as a whole}, a hot site
 * records them in the thread's {@link Footprint}. One access per epoch then covers its whole range.
 *
 * <p>A footprint begins a new period with each phase of its thread. So an array that one thread
 * fills, and then divides among threads, shows which part it has used since it gave the others
 * theirs.
 */
public final class WholeArrays {
  /**
   * The changes of direction after which a footprint of writes may have gaps. Threads that take
   * every n-th element, and whose ranges would overlap, go in one direction.
   */
  private static final int MIN_REVERSALS = Math.min(8, HotSites.LIMITS.period());

  private WholeArrays() {}

  /**
   * Records an access to a range of elements in a young cell or a footprint, if a rule allows that.
   *
   * @param cached the array's shadow, if the caller has found it
   * @return null if the access is recorded; otherwise the shadow for the exact rules
   */
  @ForceInline
  public static @Nullable TableShadow recordOrFind(
      ThreadState t,
      Object array,
      @Nullable TableShadow cached,
      int from,
      int to,
      int site,
      boolean write) {
    boolean isHot = HotSites.use(t, site);
    if (cached != null && (!HotSites.ON || cached.isDivided)) {
      return cached.isStale() ? t.arrays.shadowOf(array) : cached;
    }
    return HotSites.ON
        ? recordOrFindUndivided(t, array, from, to, site, write, isHot)
        : t.arrays.shadowOf(array);
  }

  @DontInline
  private static @Nullable TableShadow recordOrFindUndivided(
      ThreadState t, Object array, int from, int to, int site, boolean write, boolean isHot) {
    boolean mayBeCoarse = isHot && t.jdk.doubtOfReads == null;
    if (mayBeCoarse) {
      if (YoungCells.tryRecordArray(t, array, site, write)) {
        return null;
      }
      ShadowRoom.lookWhereGrown(); // A footprint does not reach the check of the exact rules.
    }
    TableShadow shadow = t.arrays.shadowOf(array);
    if (shadow.isDivided || t.inRuntime) {
      return shadow;
    }
    if (mayBeCoarse && tryRecord(t, shadow, from, to, site, write)) {
      return null;
    }
    ArrayOrder.onExactAccess(t, shadow, site, write);
    return shadow;
  }

  /**
   * Like {@link #recordOrFind}, for every n-th element of a range. A footprint cannot hold those,
   * because other threads often take the elements in between.
   */
  public static @Nullable TableShadow recordOrFindStrided(
      ThreadState t, Object array, int site, boolean write) {
    return recordOrFind(t, array, t.arrays.cached(array), 0, 0, site, write);
  }

  /** Records an access to an element at a hot site, unless that needs a look into the table. */
  @ForceInline
  public static boolean tryRecordCached(
      ThreadState t, Object array, int index, int site, boolean write) {
    TableShadow shadow = t.arrays.cached(array);
    if (shadow == null) {
      return YoungCells.tryRecordArray(t, array, site, write);
    }
    return !shadow.isDivided
        && !t.inRuntime
        && !shadow.isStale()
        && tryRecord(t, shadow, index, index + 1, site, write);
  }

  @ForceInline
  private static boolean tryRecord(
      ThreadState t, TableShadow shadow, int first, int end, int site, boolean write) {
    int from = Math.max(first, 0);
    int to = Math.min(end, shadow.length());
    if (from >= to || t.heldReads != null || !ArrayOrder.isOrdered(t, shadow, write)) {
      return false;
    }
    Footprint writes = write ? null : ownWritesAround(t, shadow, from, to);
    if (writes != null && t.isPresent(writes.word)) { // They stand for the read.
      CheckedRanges.addCoarse(t, shadow.hash(), writes.from, writes.to, false);
      return true;
    }
    Footprint own = t.arrays.footprint(shadow, t.number, write);
    if (own == null) {
      return false;
    }
    long last = own.word;
    long now = Epoch.at(t.useEpoch(), site);
    boolean isNewThread = last == Epoch.NONE;
    if (isNewThread || (!t.hot.isOfPhase(last, t.epoch) && own.coversOlder())) {
      own.restart(now, from, to);
    } else if (!write || own.touches(from, to) || allowsGaps(own, from, site)) {
      own.add(now, from, to);
    } else {
      return false;
    }
    if (writes != null) {
      own.widen(writes.from, writes.to); // A thread tends to read all that it has just written.
    }
    if (!t.isPresent(last)) {
      if (!ArrayOrder.tryConfirm(t, shadow, now, write, isNewThread)) {
        return false;
      }
      Passes.remember(t, site);
    }
    CheckedRanges.addCoarse(t, shadow.hash(), own.from, own.to, write);
    HotCounts.WHOLE_ACCESSES.add();
    return true;
  }

  /** Returns the thread's writes of its present phase, if their range contains a given one. */
  @ForceInline
  private static @Nullable Footprint ownWritesAround(
      ThreadState t, TableShadow shadow, int from, int to) {
    if (!t.hot.isOfPhase(shadow.lastWrite, t.epoch)) {
      return null;
    }
    Footprint writes = shadow.footprints(true);
    boolean isOwn = writes != null && t.hot.isOfPhase(writes.word, t.epoch);
    return isOwn && from >= writes.from && to <= writes.to ? writes : null;
  }

  @DontInline
  private static boolean allowsGaps(Footprint own, int index, int site) {
    if (HotSites.scatters(site)) {
      return true;
    }
    boolean goesBackward = (own.reversals & 1) != 0;
    if (own.reversals < MIN_REVERSALS
        && (goesBackward ? index > own.lastOutside : index < own.lastOutside)) {
      own.reversals++;
    }
    own.lastOutside = index;
    if (own.reversals < MIN_REVERSALS) {
      return false;
    }
    HotSites.noteScattering(site);
    return true;
  }
}
