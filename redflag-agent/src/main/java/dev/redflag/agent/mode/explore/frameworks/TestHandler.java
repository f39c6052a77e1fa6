package dev.redflag.agent.mode.explore.frameworks;

import dev.redflag.runtime.mode.explore.schedule.Schedules.Test;

/** Runs tests under the scheduler, in place of their framework. */
public interface TestHandler {
  /** Returns true if {@link #run} takes this test. Any other test is left to the framework. */
  boolean takes(TestId test);

  /** Returns true if a test that is not taken must not run either. */
  boolean skipsOthers();

  /**
   * Runs a test, and throws its failure.
   *
   * @param body one run of the test, with its own set-up and tear-down
   */
  void run(TestId test, Test body) throws Throwable;
}
