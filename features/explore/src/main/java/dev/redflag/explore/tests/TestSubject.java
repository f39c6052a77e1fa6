package dev.redflag.explore.tests;

import dev.redflag.agent.tests.RaceFailure;
import dev.redflag.agent.tests.TestFailures;
import dev.redflag.analysis.explore.TestPath;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.explore.runtime.hook.FailureHooks;
import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.schedule.Schedules;
import dev.redflag.explore.runtime.schedule.Settings;
import dev.redflag.explore.runtime.strategy.Strategy;
import dev.redflag.explore.search.CapturedOutput;
import dev.redflag.explore.search.Subject;
import dev.redflag.report.text.FailureText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A test that its framework can run again. */
final class TestSubject implements Subject {
  /** The exceptions by which a test skips itself. */
  private static final List<String> SKIPS =
      List.of("TestAbortedException", "AssumptionViolatedException", "SkipException");

  private final String name;
  private final List<TestPath> tests;
  private final Schedules.Test body;
  private final CapturedOutput output;
  private @Nullable RuntimeException skip;
  private boolean hasPassed;

  TestSubject(String name, List<TestPath> tests, Schedules.Test body, CapturedOutput output) {
    this.name = name;
    this.tests = tests;
    this.body = body;
    this.output = output;
    FailureHooks.noteDefaultHandler();
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public List<TestPath> tests() {
    return tests;
  }

  @Override
  public boolean isProgram() {
    return false;
  }

  @Override
  public Outcome run(Settings settings, Strategy strategy) {
    output.clear();
    Outcome outcome = Schedules.runTest(settings, strategy, this::runUnlessSkipped);
    hasPassed |= outcome.ending() instanceof Ending.Passed;
    return outcome;
  }

  /** Returns true if any schedule has passed. */
  boolean hasPassed() {
    return hasPassed;
  }

  /** Throws the exception by which the test has skipped itself, if it has. */
  void rethrowSkip() {
    if (skip != null) {
      throw skip;
    }
  }

  private void runUnlessSkipped() throws Throwable {
    try {
      body.run();
    } catch (RuntimeException e) {
      if (!isSkip(e)) {
        throw e;
      }
      skip = e;
    }
  }

  static boolean isSkip(Throwable thrown) {
    return SKIPS.contains(thrown.getClass().getSimpleName());
  }

  @Override
  public List<String> output() {
    return output.lastLines();
  }

  @Override
  public boolean isSkipped() {
    return skip != null;
  }

  /** Returns the error that a test fails with under a schedule. */
  static AssertionError errorOf(Failure failure) {
    AssertionError error = new RaceFailure(FailureText.ofTest(failure));
    error.setStackTrace(TestFailures.traceOf(String.valueOf(failure.test())));
    return error;
  }
}
