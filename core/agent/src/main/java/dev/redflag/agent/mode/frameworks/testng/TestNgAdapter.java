package dev.redflag.agent.mode.frameworks.testng;

import static dev.redflag.agent.mode.frameworks.testng.TestNgNode.RESULT;
import static dev.redflag.agent.tests.Reflective.callAs;
import static dev.redflag.agent.tests.TestTracker.unobserved;

import dev.redflag.agent.mode.explore.tests.ControlledTests;
import dev.redflag.agent.mode.explore.tests.ControlledTests.Admission;
import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.mode.frameworks.adapter.TestFeatures;
import dev.redflag.agent.tests.FoundTest;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestControls;
import dev.redflag.agent.tests.TestExtension.Result;
import dev.redflag.agent.tests.TestNode;
import dev.redflag.runtime.thread.ThreadState;
import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Follows, repeats and twins the tests of TestNG. */
public final class TestNgAdapter implements FrameworkAdapter {
  private final TestFeatures features;
  private final TestFeatures.TwinPart<TestNgTwins> twins;
  private volatile @Nullable TestNgRepetition repetition;

  /** Whether the explorer has refused the test that TestNG is about to invoke. */
  private volatile boolean refused;

  public TestNgAdapter(TestFeatures features) {
    this.features = features;
    this.twins = features.new TwinPart<>(TestNgTwins::new);
  }

  @Override
  public @Nullable Object intercept(Event event) throws Throwable {
    TestNgTwins twin = twins.acting(event);
    switch (event.point()) {
      case TESTNG_SWITCHED -> unobserved(t -> switchTo(t, event.passed()));
      case TESTNG_LISTENERS -> onInvocation(event);
      case TESTNG_TEST -> {
        return twin == null
            ? Objects.requireNonNullElse(repeat(event), event.value())
            : twin.runTest(event.arguments(), () -> features.callOriginal(event, "invokeMethod"));
      }
      case TESTNG_INVOKE -> {
        Object[] values = event.arguments()[2] instanceof Object[] given ? given : new Object[0];
        return twin == null
            ? event.value()
            : twin.invoke((Method) event.argument(0), event.arguments()[1], values);
      }
      case TESTNG_STATUS -> {
        return twin == null ? event.value() : twin.exitStatus((Integer) event.value());
      }
      case TESTNG_CLASS_END -> {
        if (features.isBetweenSchedules()) {
          features.controlled().onClassEnd(null);
        }
      }
      case TESTNG_TEAR_DOWN -> {
        return event.returnIf(features.controlled().isWorker());
      }
      case TESTNG_LISTENER -> {
        return listenerFor(event.value(), (Class<?>) event.receiver());
      }
      default -> throw new IllegalArgumentException(event.point().name());
    }
    return event.passed();
  }

  /** Follows the thread's current result, and returns true if a test has started. */
  private boolean switchTo(ThreadState t, @Nullable Object result)
      throws ReflectiveOperationException {
    if (features.onPlatform || (features.extension.isRepeating() && !isFirstRun(result))) {
      return false;
    }
    features.tracker.finish(t, t, null);
    return result != null
        && !TestNgInvocation.isDryRun()
        && features.tracker.start(t, t, new TestNgNode(result), TestNgNode.nameOf(result), false);
  }

  private boolean isFirstRun(@Nullable Object result) throws ReflectiveOperationException {
    return features.tracker.isIdle() && result != null && TestNgNode.isOfTest(result);
  }

  /** TestNG is about to call its listeners, before or after it invokes a method. */
  private void onInvocation(Event event) throws ReflectiveOperationException {
    Object result = event.value();
    if (event.argument(0).toString().equals("AFTER_INVOCATION")) {
      TestNgTwins twin = twins.observing(event);
      if (twin != null) {
        twin.excuse(result);
      }
      unobserved(t -> judge(t, result));
    } else if (Boolean.TRUE.equals(unobserved(t -> trySkip(result)))) {
      throw (RuntimeException)
          Reflective.type(result, "org.testng.SkipException")
              .getConstructor(String.class)
              .newInstance(TestControls.REASON);
    }
  }

  private boolean trySkip(Object result) throws ReflectiveOperationException {
    // TestNG also announces a test that it skips itself, and catches no exception then.
    if (!TestNgNode.isOfTest(result)
        || !Objects.equals(callAs(result, RESULT, "getStatus"), TestNgNode.STARTED)) {
      return false;
    }
    Object method = Objects.requireNonNull(callAs(result, RESULT, "getMethod"));
    return refused
        || features.controls.trySkip(
            callAs(method, TestNgNode.METHOD, "getRealClass"), TestNgNode.javaMethodOf(method));
  }

  /** Finishes the running method, and returns its result, which a finding may have changed. */
  private Object judge(ThreadState t, Object result) throws ReflectiveOperationException {
    TestNode running =
        (features.onPlatform || features.extension.isRepeating())
            ? null
            : features.tracker.running(t);
    AssertionError error = null;
    if (running != null) {
      Object own = running.source();
      error =
          features.tracker.finish(
              t, t, TestNgNode.isOfTest(own) ? Result.of(TestNgNode.hasPassed(own)) : null);
    }
    boolean failed = Objects.equals(callAs(result, RESULT, "getStatus"), TestNgNode.FAILURE);
    Object thrown = callAs(result, RESULT, "getThrowable");
    if (error == null && failed && !TestNgNode.hasPassed(result)) {
      features.controls.hint(TestNgNode.nameOf(result), thrown);
    } else if (error != null && TestNgNode.isOfTest(result)) {
      // A failed configuration method would make TestNG skip the tests, and leave them unchecked.
      if (failed && thrown instanceof Throwable own) {
        error.initCause(own);
      }
      Class<?> type = Reflective.type(result, RESULT);
      type.getMethod("setThrowable", Throwable.class).invoke(result, error);
      type.getMethod("setStatus", int.class).invoke(result, TestNgNode.FAILURE);
    }
    return result;
  }

  /** Returns the result of a test that the explorer has taken, or else null. */
  private @Nullable Object repeat(Event event) throws Throwable {
    if (!features.isBetweenSchedules() || repetition != null || TestNgInvocation.isDryRun()) {
      return null;
    }
    ControlledTests tests = features.controlled();
    TestNgInvocation call = TestNgInvocation.of(event.arguments());
    FoundTest test =
        new TestNgNode(call).find(tests.ids(), call.testClass(), call.methodName(), call.values());
    tests.onReached(test);
    Admission admission = tests.admit(test.id());
    refused = admission == Admission.SKIP;
    if (admission != Admission.TAKE) {
      return null;
    }
    TestNgRepetition runs = new TestNgRepetition(event.receiver(), event.arguments());
    Throwable thrown = null;
    repetition = runs;
    tests.repeating = true;
    try {
      tests.run(test.id(), runs::runOnce);
    } catch (Throwable failure) {
      thrown = failure;
    }
    repetition = null;
    tests.repeating = false;
    return runs.finish(thrown, result -> unobserved(t -> judge(t, result)));
  }

  private Object listenerFor(Object listener, Class<?> type) {
    TestNgRepetition runs = repetition;
    if (features.controlled().isWorker()) {
      return listener.getClass().getName().startsWith("org.testng.")
          ? listener
          : TestFeatures.muted(type);
    }
    return runs == null ? listener : runs.listenerFor(listener, type);
  }
}
