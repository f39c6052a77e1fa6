package dev.redflag.explore.tests;

import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.explore.worker.Supervisor;
import dev.redflag.report.text.FailureText;
import dev.redflag.text.Plural;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Shows on the console that a build is exploring, and what it has found. It also keeps the
 * deadline.
 */
final class BuildProgress implements Supervisor {
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(20);

  private final Consumer<String> console;
  private final LongSupplier clock;
  private long lastLine;
  private long deadline;
  private boolean limited;

  private String test = "";
  private int tests;
  private long schedules;
  private long runningSchedules;
  private int failures;

  BuildProgress(Consumer<String> console, LongSupplier clock) {
    this.console = console;
    this.clock = clock;
    this.lastLine = clock.getAsLong();
  }

  /**
   * Reports that the exploration of a test starts.
   *
   * @param leftMillis what is left of the total time, or 0 without that limit
   */
  synchronized void onStart(String name, long leftMillis) {
    test = name.replace('#', '.'); // Only failures and warnings name a test as Class#method.
    limited = leftMillis > 0;
    runningSchedules = 0;
    deadline = clock.getAsLong() + TimeUnit.MILLISECONDS.toNanos(leftMillis);
  }

  /** Counts the exploration of a test, and prints its failures. */
  synchronized void onEnd(Exploration exploration) {
    tests += exploration.tests().get(0).isExplored() ? 1 : 0;
    schedules += exploration.schedules();
    runningSchedules = 0;
    for (Failure failure : exploration.openFailures()) {
      failures++;
      console.accept(FailureText.announcement(failure));
    }
  }

  @Override
  public synchronized boolean isOverdue() {
    return limited && clock.getAsLong() - deadline >= 0;
  }

  @Override
  public synchronized boolean isLimited() {
    return limited;
  }

  @Override
  public synchronized void onSchedules(long count) {
    runningSchedules = Math.max(runningSchedules, count); // A confirming JVM reports none.
  }

  @Override
  public synchronized void onWait() {
    long now = clock.getAsLong();

    if (now - lastLine >= INTERVAL_NANOS) {
      lastLine = now;
      String left =
          limited
              ? "; " + Math.max(0, TimeUnit.NANOSECONDS.toSeconds(deadline - now)) + " s left"
              : "";
      console.accept(
          "Redflag: exploring "
              + Printable.of(test)
              + "; so far "
              + Plural.of(tests, "test")
              + ", "
              + Plural.of(schedules + runningSchedules, "schedule")
              + ", "
              + Plural.of(failures, "failure")
              + left
              + ".\n");
    }
  }
}
