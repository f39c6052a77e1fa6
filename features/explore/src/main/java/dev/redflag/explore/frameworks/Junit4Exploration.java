package dev.redflag.explore.frameworks;

import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.mode.frameworks.junit4.Junit4Node;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestId;
import dev.redflag.explore.runtime.schedule.Schedules;
import dev.redflag.explore.runtime.schedule.Schedules.Test;
import dev.redflag.explore.tests.ControlledTests;
import dev.redflag.explore.tests.ControlledTests.Admission;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the tests of JUnit 3 and 4 under the scheduler. */
final class Junit4Exploration implements FrameworkAdapter {
  private final ControlledTests tests;

  /** Whether JUnit 4 runs a test that is not taken. Its tear-down is not that of a class. */
  private volatile boolean inOtherTest;

  Junit4Exploration(ControlledTests tests) {
    this.tests = tests;
  }

  @Override
  public @Nullable Object intercept(Event event) throws Throwable {
    Object value = event.passed();
    switch (event.point()) {
      case JUNIT4_RUN ->
          run(
              Junit4Node.nameOf(event.argument(1)),
              () -> Reflective.call(event.value(), "evaluate"),
              () ->
                  new Junit4Test(
                      event.value(), event.receiver(), event.argument(1), event.argument(2)));
      case JUNIT3_PROTECTED -> {
        Test body = () -> Reflective.call(event.value(), "runBare");
        run(
            event.value().getClass().getName() + "#" + Reflective.call(event.value(), "getName"),
            body,
            () -> body);
      }
      case JUNIT4_BEFORE_TEAR_DOWN ->
          runBeforeTearDown(() -> Reflective.call(event.value(), "evaluate"));
      case JUNIT3_CLASS_END -> runBeforeTearDown(() -> {});
      case JUNIT4_WRAPPED -> {
        return tests.isWorker() ? guarded(event.value()) : value;
      }
      default -> {}
    }
    return value;
  }

  private void run(String name, Test once, Supplier<Test> repeatable) throws Throwable {
    TestId id = Junit4Node.idOf(tests.ids(), name);
    if (!Schedules.isInSetUp() || inOtherTest) {
      once.run();
      return;
    }
    Admission admission = tests.admit(id);
    if (admission == Admission.TAKE) {
      tests.run(id, repeatable.get());
    } else if (admission == Admission.RUN) {
      inOtherTest = true;
      try {
        once.run();
      } finally {
        inOtherTest = false;
      }
    }
  }

  /** Runs a JUnit 4 statement that the tear-down of a test or of a class follows. */
  private void runBeforeTearDown(Runnable statement) {
    boolean ofClass = Schedules.isInSetUp() && !inOtherTest;
    try {
      statement.run();
    } catch (Throwable failure) {
      if (ofClass) {
        tests.onClassEnd(failure);
      }
      throw failure;
    }
    if (ofClass) {
      tests.onClassEnd(null);
    }
  }

  /** Wraps a JUnit 4 statement in an empty tear-down, at which a worker can stop. */
  private static Object guarded(Object statement) {
    try {
      return Reflective.load("org.junit.internal.runners.statements.RunAfters")
          .getConstructors()[0]
          .newInstance(statement, List.of(), null);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of JUnit 4 is not supported", e);
    }
  }
}
