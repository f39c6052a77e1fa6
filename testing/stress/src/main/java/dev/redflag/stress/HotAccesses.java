package dev.redflag.stress;

import dev.redflag.detectors.fasttrack.FastTrackDetector;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.config.HotLimits;
import dev.redflag.runtime.config.RuntimeConfig;
import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.hot.WholeArrays;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;

/** Accesses an array's first element as the hooks do, in a JVM with the rules for hot sites. */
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
            HotLimits.standard(false)));
  }

  private static final FastTrackDetector DETECTOR = new FastTrackDetector();

  private HotAccesses() {}

  /** Returns a thread that is ordered after nothing. */
  static ThreadState thread(int number) {
    return new ThreadState(null, number, "thread", number, 1, VectorClock.EMPTY);
  }

  /** Returns true if an access at a hot site finds or suspects a race. */
  static boolean hot(ThreadState t, int[] array, boolean write) {
    return !WholeArrays.tryRecordCached(t, array, 0, SITE, write) && exact(t, array, write);
  }

  /** Returns true if an access at a cold site finds or suspects a race. */
  static boolean exact(ThreadState t, int[] array, boolean write) {
    TableShadow shadow = WholeArrays.recordOrFind(t, array, null, 0, 1, SITE, write);
    if (shadow == null) {
      throw new IllegalStateException("the site is hot");
    }
    return write
        ? DETECTOR.write(t, shadow.base(0), TableShadow.slot(0), shadow, SITE)
        : DETECTOR.read(t, shadow.base(0), TableShadow.slot(0), shadow, SITE);
  }
}
