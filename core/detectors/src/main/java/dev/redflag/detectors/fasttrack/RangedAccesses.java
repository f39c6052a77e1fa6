package dev.redflag.detectors.fasttrack;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.hot.FreshChunks;
import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.hot.Permits;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.shadow.AtomicLocations;
import dev.redflag.runtime.shadow.ElementRuns;
import dev.redflag.runtime.shadow.Grants;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles single accesses with ranges. Array elements that were accessed together share one
 * history (see {@link ElementRuns} and {@link FastTrackRuns}), so a single access first detaches
 * its element from the range.
 *
 * <p>The inlined check may see a word that a range has made stale. If that word is of the thread's
 * current epoch, the thread made that access, and every later access was checked against it.
 */
@NullMarked
final class RangedAccesses {
  /** The fewest elements for which a chunk starts to keep ranges. */
  private static final int MIN_RANGE = 128;

  private RangedAccesses() {}

  /** Returns the state of the ranges of a location's chunk, given the caller's shadow words. */
  static int state(Object base, Object side, long slot) {
    return side instanceof TableShadow shadow ? state(base, shadow, Slot.ordinal(slot)) : 0;
  }

  /** Words that have been {@linkplain FreshChunks folded} are out of date, as in an open chunk. */
  @ForceInline
  @SuppressWarnings("ReferenceEquality")
  static int state(@Nullable Object words, TableShadow shadow, int element) {
    ElementRuns ranges = shadow.runs(element);
    if (ranges == null) {
      return 0;
    }
    int state = ranges.state();
    return shadow.words(element) == words ? state : state | 1;
  }

  /**
   * Gives an element's chunk its words for single accesses, and moves its ranges there if that is
   * cheap. Returns null if the heap has no room.
   */
  @DontInline
  static long @Nullable [] createChunk(ThreadState t, TableShadow shadow, int element, int site) {
    ShadowRoom.lookWhereGrown();
    if (ShadowRoom.isShort() || !shadow.isKept()) {
      return null;
    }
    ElementRuns ranges = shadow.runs(element);
    boolean isFresh = ranges == null || !ranges.isFolded();
    if (ranges != null) {
      ranges.lock();
      try {
        new FastTrackRuns(shadow, ranges).tryDissolve(element);
      } finally {
        ranges.unlock();
      }
    }
    long[] words = (long[]) shadow.base(element);
    if (isFresh) {
      FreshChunks.add(t, shadow, element, site);
    }
    return words;
  }

  /** Returns the state of the ranges of an element's chunk. */
  @ForceInline
  private static int state(TableShadow shadow, int element) {
    ElementRuns ranges = shadow.runs(element);
    return ranges == null ? 0 : ranges.state();
  }

  /** Checks and records an access to a location that may be in a range. True if it races. */
  static boolean access(
      ThreadState t,
      Object base,
      long slot,
      Object side,
      int site,
      boolean write,
      @Nullable FastTrackCounts counts) {
    boolean race = false;
    int state = state(base, side, slot);
    if (!ElementRuns.isOpen(state)) {
      race = single(t, base, slot, side, site, write, counts);
      if (state(base, side, slot) == state) { // otherwise a new range may have missed this access
        return race;
      }
    }
    ElementRuns locked = detach(t, side, slot, site, write);
    if (locked == null) {
      return race;
    }
    try {
      return single(t, current(base, side, slot), slot, side, site, write, counts) || race;
    } finally {
      locked.unlock();
    }
  }

  /** Returns the words of a detached element. They are new if its chunk was folded. */
  private static Object current(Object base, Object side, long slot) {
    long[] words = ((TableShadow) side).words(Slot.ordinal(slot));
    return words == null ? base : words;
  }

  private static boolean single(
      ThreadState t,
      Object base,
      long slot,
      Object side,
      int site,
      boolean write,
      @Nullable FastTrackCounts counts) {
    return write
        ? SingleAccesses.write(t, base, slot, side, site, counts)
        : SingleAccesses.read(t, base, slot, side, site, counts);
  }

  /**
   * Checks an access against the recorded plain accesses without recording it. True if it races.
   */
  @DontInline
  static boolean check(
      ThreadState t, Object base, long slot, Object side, int site, boolean write) {
    ElementRuns locked =
        ElementRuns.isOpen(state(base, side, slot)) ? detach(null, side, slot, site, write) : null;
    try {
      return SingleAccesses.check(
          t, locked == null ? base : current(base, side, slot), slot, side, site, write);
    } finally {
      if (locked != null) {
        locked.unlock();
      }
    }
  }

  /**
   * Detaches an element from its range.
   *
   * @param t the accessing thread, or null to detach the element in any case
   * @return the chunk's ranges, locked; null, with no lock held, if the access changes nothing
   */
  @DontInline
  private static @Nullable ElementRuns detach(
      @Nullable ThreadState t, Object side, long slot, int site, boolean write) {
    TableShadow shadow = (TableShadow) side;
    int element = Slot.ordinal(slot);
    ElementRuns ranges = shadow.makeRuns(element);
    ranges.lock();
    boolean detached = false;
    try {
      FastTrackRuns all = new FastTrackRuns(shadow, ranges);
      all.unfold(element);
      Permits.revokeFor(t, ranges, site, write);
      if (t == null || !all.isRedundant(t, element, write)) {
        all.takeOut(element);
        detached = true;
      }
    } finally {
      if (!detached) {
        ranges.unlock();
      }
    }
    return detached ? ranges : null;
  }

  /** Records an access to a range. Returns the first element that must be checked singly. */
  @DontInline
  static int accessRange(
      ThreadState t, TableShadow shadow, int from, int to, int site, boolean write) {
    int i = from;
    while (i < to) {
      int end = Math.min(to, (i | (TableShadow.CHUNK - 1)) + 1);
      int permitted = Permits.record(t, shadow, i, end, 1, site, write);
      if (permitted > i) {
        i = permitted;
        continue;
      }
      boolean isHot = HotSites.isHot(site);
      // Single accesses would soon dissolve a range in a chunk that they have given words.
      boolean startsNoRange =
          end - i < MIN_RANGE || isReadShared(shadow, i) || (isHot && shadow.words(i) != null);
      if (t.heldReads != null || (startsNoRange && !ElementRuns.isOpen(state(shadow, i)))) {
        int done = isHot ? StridedAccesses.record(t, shadow, i, end, 1, site, write) : i;
        if (done < end) {
          return done;
        }
        i = end;
        continue;
      }
      ElementRuns ranges = shadow.makeRuns(i);
      FastTrackRuns range = new FastTrackRuns(shadow, ranges);
      int done;
      ranges.lock();
      ranges.open();
      try {
        range.unfold(i);
        Grants grants = ranges.grants();
        if (grants != null && (write || grants.isExclusive())) {
          grants.revoke(t.number); // A run would hide the words that the owner stores.
        }
        // An element with a history beside its words must be checked singly.
        AtomicLocations beside = shadow.atomics();
        int plain = beside == null ? end : beside.firstIn(i, end);
        done = write ? range.write(t, i, plain, site) : range.read(t, i, plain, site);
      } finally {
        ranges.unlock();
      }
      if (range.entered) {
        Stacks.remember(t, site);
      }
      if (done < end) {
        return done;
      }
      i = end;
    }
    return to;
  }

  private static boolean isReadShared(TableShadow shadow, int element) {
    long[] words = shadow.words(element);
    return words != null && Epoch.isShared(words[TableShadow.wordIndex(element) + 1]);
  }
}
