package dev.redflag.detectors.multirace;

import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;

/**
 * MultiRace's counters. Threads update them at every check, so each stripe has its own cache lines.
 * Threads that share a stripe may lose counts.
 */
@NullMarked
final class MultiRaceCounts {
  static final int CHECKED = 0;
  static final int REFINED = 1;
  static final int CLEANED = 2;
  static final int HISTORY_CHECKED = 3;

  private static final int STRIPES = 16;
  private static final int STRIDE = 16;

  /** The first stride is padding, because all threads read the array's length. */
  private final long[] counts = new long[(STRIPES + 1) * STRIDE];

  void increment(ThreadState t, int counter) {
    counts[((t.number & (STRIPES - 1)) + 1) * STRIDE + counter]++;
  }

  long sum(int counter) {
    long sum = 0;
    for (int i = counter; i < counts.length; i += STRIDE) {
      sum += counts[i];
    }
    return sum;
  }
}
