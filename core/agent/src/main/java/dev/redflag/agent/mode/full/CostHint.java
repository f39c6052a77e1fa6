package dev.redflag.agent.mode.full;

import dev.redflag.agent.lifecycle.JvmTime;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.run.Notice;
import dev.redflag.runtime.work.RunningTests;
import org.jspecify.annotations.NullMarked;

/** Names the cheaper settings at the end of a long and busy run without tests. */
@NullMarked
final class CostHint implements Runnable {
  private static final long MINUTE_NANOS = 60_000_000_000L;

  private final long start = System.nanoTime();

  @Override
  public void run() {
    long elapsed = System.nanoTime() - start;
    // Reading the processor time loads the management classes, which would slow a short run.
    if (elapsed > MINUTE_NANOS
        && !RunningTests.haveStarted()
        && wasBusy(elapsed, new JvmTime().ofProcess())) {
      RunNotices.add(
          Notice.Kind.HINT,
          "precise mode kept this JVM busy for over a minute. To run faster, use --mode fast, which can miss races, or check only your own code with --only-project.");
    }
  }

  /**
   * Returns true if a JVM has computed for over a minute, and for most of its time. Both are in
   * nanoseconds.
   */
  static boolean wasBusy(long elapsed, long processor) {
    return processor > MINUTE_NANOS && processor > elapsed / 4 * 3;
  }
}
