package dev.redflag.explore.tests;

import dev.redflag.agent.tests.FoundTest;
import dev.redflag.agent.tests.TestExtension;
import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestIds;
import dev.redflag.explore.runtime.schedule.Schedules;
import dev.redflag.explore.worker.ControlledJvm;
import org.jspecify.annotations.Nullable;

/** Runs the tests of a JVM whose classes have scheduling points, in place of their framework. */
public abstract class ControlledTests implements TestExtension {
  /** What becomes of a test that a framework has reached. */
  public enum Admission {
    /** It runs under the scheduler. */
    TAKE,
    /** The framework runs it once, because a later test may need it. */
    RUN,
    SKIP
  }

  private final TestIds ids = new TestIds();

  /** Set by an adapter whose framework reports each run of a taken test as a test of its own. */
  public volatile boolean repeating;

  @Override
  public final TestIds ids() {
    return ids;
  }

  @Override
  public final boolean isRepeating() {
    return repeating && !isWorker();
  }

  @Override
  public final boolean isBetweenRuns() {
    return Schedules.isInSetUp();
  }

  /** Reports that a framework is about to run classes, with their set-up. */
  public void onTestsBegin() {}

  /** Describes a test before {@link #admit}, if its framework reports the start only later. */
  public void onReached(FoundTest test) {}

  /**
   * Returns true if this JVM runs tests for another one, whose fixtures and reports must not
   * change.
   */
  public boolean isWorker() {
    return false;
  }

  /**
   * Reports that a class is about to be torn down, with the failure of its set-up if it has one.
   */
  public void onClassEnd(@Nullable Throwable failure) {}

  public abstract Admission admit(TestId test);

  /**
   * Runs a test, and throws its failure.
   *
   * @param body one run of the test, with its own set-up and tear-down
   */
  public abstract void run(TestId test, Schedules.Test body) throws Throwable;

  /** Interrupts the framework's own schedule for work that runs the schedules of a test. */
  static <T> T betweenSetUps(ControlledJvm.Task<T> work) {
    Schedules.endSetUp();
    try {
      return ControlledJvm.unobserved(work);
    } finally {
      Schedules.beginSetUp(0);
    }
  }
}
