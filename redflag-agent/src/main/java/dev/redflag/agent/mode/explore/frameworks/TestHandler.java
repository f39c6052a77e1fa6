package dev.redflag.agent.mode.explore.frameworks;

import dev.redflag.runtime.mode.explore.schedule.Schedules.Test;
import org.jspecify.annotations.Nullable;

/** Runs tests under the scheduler, in place of their framework. */
public interface TestHandler {
  /** What becomes of a test that a framework has reached. */
  enum Admission {
    /** The handler runs it. */
    TAKE,
    /** The framework runs it once, because a later test may need it. */
    RUN,
    SKIP
  }

  Admission admit(TestId test);

  /** Describes a test of TestNG before {@link #admit}, because TestNG reports its start later. */
  default void onTestNg(FoundTest test) {}

  /**
   * Returns true if this JVM runs tests for another one, whose fixtures and reports must not
   * change.
   */
  boolean isWorker();

  /**
   * Reports that a framework is about to tear down a class.
   *
   * @param failure the failure of the class's set-up, if it has one
   */
  void onClassEnd(@Nullable Throwable failure);

  /**
   * Runs a test, and throws its failure.
   *
   * @param body one run of the test, with its own set-up and tear-down
   */
  void run(TestId test, Test body) throws Throwable;
}
