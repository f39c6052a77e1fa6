package dev.redflag.agent.mode.frameworks.testng;

import static dev.redflag.agent.mode.frameworks.testng.TestNgNode.RESULT;
import static dev.redflag.agent.tests.Reflective.callAs;
import static dev.redflag.agent.tests.TestTracker.unobserved;

import dev.redflag.agent.mode.frameworks.adapter.BuildListeners;
import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.mode.frameworks.adapter.TestFeatures;
import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.mode.libraries.LibraryMethod;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestControls;
import dev.redflag.agent.tests.TestExtension.Result;
import dev.redflag.agent.tests.TestNode;
import dev.redflag.runtime.thread.ThreadState;
import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Follows, skips and fails the tests of TestNG. */
public final class TestNgAdapter implements FrameworkAdapter {
  /** Set while TestNG goes through a skipped test. A timeout runs a method in a new thread. */
  private static final InheritableThreadLocal<@Nullable Boolean> isSkipping =
      new InheritableThreadLocal<>();

  private final TestFeatures features;

  public TestNgAdapter(TestFeatures features) {
    this.features = features;
  }

  @Override
  public @Nullable Object intercept(Event event) throws Throwable {
    switch (event.point()) {
      case TESTNG_ADD_LISTENER ->
          unobserved(t -> event.passed() != null && BuildListeners.add(event.value()));
      case TESTNG_SWITCHED -> unobserved(t -> switchTo(t, event.passed()));
      case TESTNG_LISTENERS -> onInvocation(event);
      case TESTNG_NOTIFY -> {
        return event.returnIf(
            Boolean.TRUE.equals(unobserved(t -> wasSkippedByAgent(event.receiver()))));
      }
      case TESTNG_TEST -> {
        return isSkipped(features, event) ? passWithoutSetUp(event) : event.passed();
      }
      case TESTNG_INVOKE -> {
        return event.returnIf(configuresSkipped(features, event));
      }
      default -> {}
    }
    return event.passed();
  }

  /** Returns true if the test of an event of the point {@code TESTNG_TEST} will be skipped. */
  public static boolean isSkipped(TestFeatures features, Event event) {
    return features.controls.maySkipByName()
        && Boolean.TRUE.equals(
            unobserved(
                t -> {
                  TestNgInvocation test = TestNgInvocation.of(event.arguments());
                  return isUnselected(
                          features, test.testClass(), TestNgNode.javaMethodOf(test.method()))
                      || features.controls.skips(
                          test.testClass().getName() + '#' + test.methodName());
                }));
  }

  /** TestNG's engine for the JUnit Platform applies the filters of the build itself. */
  private static boolean isUnselected(
      TestFeatures features, Class<?> type, @Nullable Method method) {
    return !features.onPlatform
        && method != null
        && features.controls.isUnselected(TestNgContext.idOf(type, method));
  }

  /** A listener that has not seen the start of a skipped test must not see its end. */
  private static boolean wasSkippedByAgent(Object invoker) throws ReflectiveOperationException {
    Object result = LibraryField.NOTIFIED_RESULT.of(invoker);
    return result != null && isOwnSkip(callAs(result, RESULT, "getThrowable"));
  }

  private static boolean isOwnSkip(@Nullable Object outcome) {
    return outcome instanceof Throwable thrown
        && thrown.getClass().getName().equals("org.testng.SkipException")
        && TestControls.REASON.equals(thrown.getMessage());
  }

  private @Nullable Object passWithoutSetUp(Event event) {
    isSkipping.set(true);
    try {
      return features.callOriginal(event, LibraryMethod.INVOKE_TESTNG_TEST.methodName);
    } finally {
      isSkipping.remove();
    }
  }

  /**
   * Returns true if an event of the point {@code TESTNG_INVOKE} calls the set-up or the tear-down
   * of a test or a class that is skipped, or one that the build has not selected.
   */
  public static boolean configuresSkipped(TestFeatures features, Event event) {
    return Boolean.TRUE.equals(
        unobserved(
            t -> configuresSkipped(features, (Method) event.argument(0), event.arguments()[1])));
  }

  private static boolean configuresSkipped(
      TestFeatures features, Method method, @Nullable Object instance) {
    if (!TestNgNode.hasAnnotation(method, "(Before|After)\\w+")) {
      return false;
    } else if (isUnselected(
        features, instance == null ? method.getDeclaringClass() : instance.getClass(), method)) {
      return true;
    } else if (TestNgNode.hasAnnotation(method, "(Before|After)Method")) {
      return isSkipping.get() != null;
    }
    return instance != null
        && TestNgNode.hasAnnotation(method, "(Before|After)Class")
        && features.controls.skips(instance.getClass().getName());
  }

  /** Follows the thread's current result, and returns true if a test has started. */
  private boolean switchTo(ThreadState t, @Nullable Object result)
      throws ReflectiveOperationException {
    if (features.onPlatform || (features.extension.isRepeating() && !isFirstRun(result))) {
      return false;
    } else if (result == null && awaitsItsStatus(features.tracker.running(t))) {
      return false;
    }
    features.tracker.finish(t, t, null);
    return result != null
        && !TestNgInvocation.isDryRun()
        && features.tracker.start(t, t, new TestNgNode(result), TestNgNode.nameOf(result), false);
  }

  /** Early versions of TestNG 6 clear the current result before they complete it. */
  private static boolean awaitsItsStatus(@Nullable TestNode running)
      throws ReflectiveOperationException {
    return running != null
        && Objects.equals(callAs(running.source(), RESULT, "getEndMillis"), 0L)
        && TestNgNode.isOfTest(running.source());
  }

  private boolean isFirstRun(@Nullable Object result) throws ReflectiveOperationException {
    return features.tracker.isIdle() && result != null && TestNgNode.isOfTest(result);
  }

  /** TestNG is about to call its listeners, before or after it invokes a method. */
  private void onInvocation(Event event) throws ReflectiveOperationException {
    Object result = event.value();
    if (isAfterInvocation(event)) {
      unobserved(t -> judge(t, result));
    } else if (Boolean.TRUE.equals(unobserved(t -> canSkip(result) && trySkip(result)))) {
      throw skipOf(result);
    }
  }

  /** Returns true if an event of the point {@code TESTNG_LISTENERS} follows the invocation. */
  public static boolean isAfterInvocation(Event event) {
    return event.argument(0).toString().equals("AFTER_INVOCATION");
  }

  /** Returns true if the invocation that TestNG announces with this result can be skipped. */
  public static boolean canSkip(Object result) throws ReflectiveOperationException {
    // TestNG also announces a test that it skips itself, and catches no exception then.
    return TestNgNode.isOfTest(result)
        && Objects.equals(callAs(result, RESULT, "getStatus"), TestNgNode.STARTED);
  }

  /** Returns the exception that skips an announced invocation. */
  public static RuntimeException skipOf(Object result) throws ReflectiveOperationException {
    return (RuntimeException)
        Reflective.type(result, "org.testng.SkipException")
            .getConstructor(String.class)
            .newInstance(TestControls.REASON);
  }

  private boolean trySkip(Object result) throws ReflectiveOperationException {
    Object method = TestNgNode.methodOf(result);
    Method declared = TestNgNode.javaMethodOf(method);
    boolean isBaseDisabled =
        declared != null && features.controls.isDisabled(declared.getDeclaringClass(), declared);
    return isUnselected(features, TestNgNode.classOf(method), declared)
        || features.controls.trySkip(
            (declared != null && isBaseDisabled)
                ? declared.getDeclaringClass()
                : TestNgNode.classOf(method),
            declared);
  }

  /** Finishes the running method, and returns its result, which a finding may have changed. */
  public Object judge(ThreadState t, Object result) throws ReflectiveOperationException {
    TestNode running =
        (features.onPlatform || features.extension.isRepeating())
            ? null
            : features.tracker.running(t);

    AssertionError error = null;
    if (running != null) {
      Object own = running.source();
      // A test that the agent has left out has neither passed nor failed.
      boolean hasResult =
          TestNgNode.isOfTest(own)
              && !(features.controls.maySkipByName()
                  && isOwnSkip(callAs(own, RESULT, "getThrowable")));
      error =
          features.tracker.finish(t, t, hasResult ? Result.of(TestNgNode.hasPassed(own)) : null);
    }
    boolean failed = Objects.equals(callAs(result, RESULT, "getStatus"), TestNgNode.FAILURE);
    Object thrown = callAs(result, RESULT, "getThrowable");
    if (error == null && failed && !TestNgNode.hasPassed(result) && !isOwnSkip(thrown)) {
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
}
