package dev.redflag.stress;

import dev.redflag.detectors.fasttrack.FastTrackDetector;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.config.HotLimits;
import dev.redflag.runtime.config.RuntimeConfig;
import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.hot.OwnerStores;
import dev.redflag.runtime.hot.YoungCells;
import dev.redflag.runtime.shadow.TableShadow;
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
  }

  private static final FastTrackDetector DETECTOR = new FastTrackDetector();

  private HotAccesses() {}

  /** Returns a thread that is ordered after nothing. */
  static ThreadState thread(int number) {
    return new ThreadState(null, number, "thread", number, 1, VectorClock.EMPTY);
  }

  /** Returns true if an access at a hot site finds a race. */
  static boolean hot(ThreadState t, int[] array, int index, boolean write) {
    return !YoungCells.tryRecordElements(t, array, index, index + 1, 1, SITE, write)
        && exact(t, array, index, write);
  }

  /** Returns true if an access at a hot site to a location with these words finds a race. */
  static boolean owned(ThreadState t, long[] words, boolean write) {
    long slot = TableShadow.slot(0);
    return !OwnerStores.tryRecord(t, words, slot, SITE, write)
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
