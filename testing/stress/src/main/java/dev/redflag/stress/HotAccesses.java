package dev.redflag.stress;

import dev.redflag.detectors.fasttrack.FastTrackDetector;
import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.config.HotLimits;
import dev.redflag.runtime.config.RuntimeConfig;
import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.hot.OwnerStores;
import dev.redflag.runtime.hot.Permits;
import dev.redflag.runtime.hot.YoungCells;
import dev.redflag.runtime.shadow.Permit;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.site.SiteHeat;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;

/** Accesses array elements as the hooks do, in a JVM with the rules for hot sites. */
@NullMarked
final class HotAccesses {
  private static final int SITE = 1;

  static {
    RuntimeConfig.install(
        new RuntimeConfig(
            ShadowLayout.WORDS,
            RuntimeConfig.DEFAULT_HISTORY_SIZE,
            null,
            null,
            0,
            HotLimits.eager(false)));
    heat();
  }

  private static final FastTrackDetector DETECTOR = new FastTrackDetector();

  private HotAccesses() {}

  /** Returns a thread that is ordered after nothing. */
  static ThreadState thread(int number) {
    return new ThreadState(null, number, "thread", number, 1, VectorClock.EMPTY);
  }

  /** Makes the site hot again, after a race has cooled it. */
  static void heat() {
    SiteHeat.set(SITE, Integer.MIN_VALUE);
  }

  /** Gives a thread a pass for the site. */
  static void pass(ThreadState t) {
    t.passes = new long[] {1L << SITE};
  }

  /** Asks for a permit for an array, and returns it. It may permit nothing. */
  static Permit permit(ThreadState t, int[] array, boolean write) {
    return Permits.grant(t, t.arrays.shadowOf(array), 0, write);
  }

  /** Returns true if an access finds a race, where the thread may have a permit. */
  static boolean permitted(ThreadState t, Permit permit, int[] array, int index, boolean write) {
    return !permit.tryStore(index, Epoch.at(t.useEpoch(), SITE), write)
        && exact(t, array, index, write);
  }

  /** Returns true if an access at a hot site finds a race. */
  static boolean hot(ThreadState t, int[] array, int index, boolean write) {
    return !YoungCells.tryRecordElements(t, array, index, index + 1, 1, SITE, write)
        && exact(t, array, index, write);
  }

  /** Returns true if an access at a hot site to a location with these words finds a race. */
  static boolean owned(ThreadState t, long[] words, boolean write) {
    long slot = TableShadow.slot(0);
    pass(t);
    return !OwnerStores.tryRecord(t, words, slot, SITE, write)
        && !DETECTOR.tryRecordOwnField(t, words, slot, SITE, write)
        && (write
            ? DETECTOR.write(t, words, slot, words, SITE)
            : DETECTOR.read(t, words, slot, words, SITE));
  }

  /** Writes a range of elements at a hot site. */
  static void writeRange(ThreadState t, int[] array, int from, int to) {
    if (!YoungCells.tryRecordElements(t, array, from, to, 1, SITE, true)) {
      for (int i = from; i < to; i++) {
        exact(t, array, i, true);
      }
    }
  }

  /** Returns true if an access at a cold site finds a race. */
  static boolean exact(ThreadState t, int[] array, int index, boolean write) {
    TableShadow shadow = t.arrays.shadowOf(array);
    return write
        ? DETECTOR.write(t, shadow.base(index), TableShadow.slot(index), shadow, SITE)
        : DETECTOR.read(t, shadow.base(index), TableShadow.slot(index), shadow, SITE);
  }
}
