package dev.redflag.agent.mode.frameworks.junit4;

import static dev.redflag.agent.tests.TestTracker.unobserved;

import dev.redflag.agent.mode.explore.tests.ControlledTests.Admission;
import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.mode.frameworks.adapter.TestFeatures;
import dev.redflag.agent.mode.twins.round.Rounds;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestExtension.Result;
import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestIds;
import dev.redflag.runtime.mode.explore.schedule.Schedules;
import dev.redflag.runtime.mode.explore.schedule.Schedules.Test;
import dev.redflag.runtime.race.Faults;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Follows, repeats and twins the tests of JUnit 3 and 4. */
public final class Junit4Adapter implements FrameworkAdapter {
  private final TestFeatures features;
  private final TestFeatures.TwinPart<Junit4Twins> twins;

  /** The thread that has reported the failure of its running test. */
  private volatile @Nullable Thread lastFailure;

  /** Whether JUnit 4 runs a test that is not taken. Its tear-down is not that of a class. */
  private volatile boolean inOtherTest;

  public Junit4Adapter(TestFeatures features) {
    this.features = features;
    this.twins = features.new TwinPart<>(Junit4Twins::new);
  }

  @Override
  public @Nullable Object intercept(Event event) throws Throwable {
    Object value = event.passed();
    Junit4Skips skips = new Junit4Skips(features.controls);
    switch (event.point()) {
      case JUNIT4_STARTED -> start(event.value());
      case JUNIT4_FAILURE -> {
        return event.returnIf(!keepsFailure(event));
      }
      case JUNIT4_FINISHED -> finish(event);
      case JUNIT4_IGNORED -> {
        return event.value().equals(true)
            || Boolean.TRUE.equals(
                unobserved(t -> skips.trySkip(event.receiver(), event.argument(0))));
      }
      case JUNIT4_CHILDREN -> {
        unobserved(t -> register(event.receiver()));
        return skips.enabledChildren(event.value(), event.receiver(), event.argument(0));
      }
      case JUNIT3_SUITE -> skips.removeDisabled(event.value(), event.argument(0));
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
        return features.controlled().isWorker() ? guarded(event.value()) : value;
      }
      default -> {
        Junit4Twins twin = twins.get();
        return twin == null
            ? value
            : interceptForTwins(event, twin, Objects.requireNonNull(features.rounds()));
      }
    }
    return value;
  }

  private @Nullable Object interceptForTwins(Event event, Junit4Twins twin, Rounds rounds)
      throws Throwable {
    Object receiver = event.receiver();
    switch (event.point()) {
      case JUNIT4_PREPARE -> {
        if (twins.observing(event) != null) {
          twin.onPrepare(receiver, event.value());
        }
      }
      case JUNIT4_PREPARED -> {
        return twins.acting(event) == null
            ? event.passed()
            : twin.statementOf(receiver, event.argument(0), event.value());
      }
      case JUNIT4_SET_UP -> {
        if (rounds.isInSecondTwin()) {
          try {
            return features.callOriginal(event, "evaluate");
          } finally {
            rounds.startTearDown();
          }
        }
      }
      case JUNIT4_INVOKE -> {
        return event.returnIf(twin.tryInvoke(receiver));
      }
      case JUNIT3_RUN -> {
        return event.returnIf(twins.acting(event) != null && twin.tryRunJunit3(receiver));
      }
      case JUNIT3_INVOKE -> {
        if (!rounds.tryStartBody(() -> Reflective.callDeclared(receiver, "runTest"))) {
          throw new IllegalStateException("another thread has run the test method for this twin");
        }
      }
      case JUNIT3_TEAR_DOWN -> rounds.startTearDown();
      default -> throw new IllegalArgumentException(event.point().name());
    }
    return event.passed();
  }

  private boolean register(Object runner) {
    TestIds ids = features.extension.ids();
    if (ids != null) {
      Junit4Node.onRunner(ids, runner);
    }
    return ids != null;
  }

  private void start(Object description) {
    takeFailure(); // It belongs to an earlier test, or to its class.
    if (!features.onPlatform) {
      unobserved(
          t ->
              features.tracker.start(
                  t, t, new Junit4Node(description), Junit4Node.nameOf(description), false));
    }
  }

  private boolean keepsFailure(Event event) throws ReflectiveOperationException {
    Object failure = event.argument(0);
    Junit4Twins twin = features.onPlatform ? null : twins.acting(event);
    if (twin != null && twin.tryExcuse(event.receiver(), failure)) {
      return false;
    }
    lastFailure = Thread.currentThread();
    unobserved(
        t ->
            features.controls.hint(
                Junit4Node.nameOf(Reflective.get(failure, "getDescription")),
                Reflective.call(failure, "getException")));
    return true;
  }

  /** Returns true if the current thread has reported a failure since the last call. */
  private boolean takeFailure() {
    boolean failed = Thread.currentThread().equals(lastFailure);
    lastFailure = failed ? null : lastFailure;
    return failed;
  }

  private void finish(Event event) {
    Result result = Result.of(!takeFailure());
    if (features.onPlatform) {
      return;
    }
    Junit4Twins twin = twins.observing(event);
    if (twin != null) {
      twin.onFinish(event.value());
    }
    AssertionError error = unobserved(t -> features.tracker.finish(t, t, result));
    if (error != null) {
      try { // The framework's listeners run with their synchronization tracked.
        Class<?> failure = Reflective.type(event.value(), "org.junit.runner.notification.Failure");
        Reflective.call(
            event.receiver(),
            "fireTestFailure",
            failure.getConstructors()[0].newInstance(event.value(), error));
      } catch (Throwable e) {
        Faults.caught("the failure of a test", e);
      }
    }
  }

  private void run(String name, Test once, Supplier<Test> repeatable) throws Throwable {
    TestId id = Junit4Node.idOf(features.controlled().ids(), name);
    if (!Schedules.isInSetUp() || inOtherTest) {
      once.run();
      return;
    }
    Admission admission = features.controlled().admit(id);
    if (admission == Admission.TAKE) {
      features.controlled().run(id, repeatable.get());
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
        features.controlled().onClassEnd(failure);
      }
      throw failure;
    }
    if (ofClass) {
      features.controlled().onClassEnd(null);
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
