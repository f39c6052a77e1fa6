package dev.redflag.predict;

import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.EndReport;
import dev.redflag.agent.output.StandardError;
import dev.redflag.agent.tests.TestFailures;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.work.RunningTests;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Ends a JVM whose tests hang in a proved deadlock. A deadlock alone is no reason, because a test
 * may cause one on purpose, or give up after a timeout. Only the watchdog calls this class.
 */
@NullMarked
final class HangLimit {
  private static final int SECONDS = 20;

  private final TestFailures failures;
  private final EndReport report;

  /** The threads that were in or behind a deadlock at the last poll. */
  private Set<ThreadState> stuck = Set.of();

  /** The number of started tests when {@link #stuck} last grew, and at the last poll. */
  private int testsWhenStuck;

  private int tests;
  private long unchangedSince;

  HangLimit(TestFailures failures, EndReport report) {
    this.failures = failures;
    this.report = report;
  }

  /**
   * Takes the result of a poll, and returns true if the JVM hangs.
   *
   * @param now the threads that are in a deadlock, or wait for one that is
   */
  boolean isReached(Set<ThreadState> now, Collection<RaceRecord> deadlocks, long nanoTime) {
    int started = RunningTests.started();
    boolean hasGrown = !stuck.containsAll(now);
    if (hasGrown) {
      testsWhenStuck = started;
    }
    if (stuck.isEmpty() || started != tests) {
      unchangedSince = nanoTime;
    }
    stuck = now;
    tests = started;
    boolean concernsRunningTest =
        testsWhenStuck == started || runningTestsOf(deadlocks).findAny().isPresent();
    return !deadlocks.isEmpty()
        && concernsRunningTest
        && nanoTime - unchangedSince >= SECONDS * 1_000_000_000L;
  }

  private static Stream<TestCase> runningTestsOf(Collection<RaceRecord> deadlocks) {
    return deadlocks.stream()
        .flatMap(deadlock -> deadlock.attribution().tests().stream())
        .filter(TestCase::isRunningTest);
  }

  /** Ends the JVM. A shutdown hook could wait for the deadlocked threads, so none runs. */
  void endJvm(Collection<RaceRecord> deadlocks) {
    Races.drain();
    Throwable reason = new IllegalStateException("it hangs in a deadlock");
    runningTestsOf(deadlocks).forEach(test -> failures.observer().onFailure(test.name(), reason));
    failures.noteUnfinishedTest();
    report.run();
    StandardError.say(
        "ending this JVM, because it has hung in a deadlock for " + SECONDS + " seconds.");
    Runtime.getRuntime().halt(Options.RACE_FOUND);
  }
}
