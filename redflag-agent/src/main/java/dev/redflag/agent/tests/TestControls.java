package dev.redflag.agent.tests;

import static dev.redflag.agent.tests.FrameworkObjects.TESTNG_FAILURE;
import static dev.redflag.agent.tests.FrameworkObjects.TESTNG_STARTED;
import static dev.redflag.agent.tests.FrameworkObjects.call;
import static dev.redflag.agent.tests.FrameworkObjects.orNull;
import static dev.redflag.agent.tests.FrameworkObjects.type;
import static dev.redflag.agent.tests.TestTracker.unobserved;

import dev.redflag.analysis.run.Notice;
import dev.redflag.runtime.work.TestControl;
import dev.redflag.text.TestPattern;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Skips the tests that are disabled under Redflag, and adds a hint if a test fails by itself. */
final class TestControls implements TestControl {
  private static final String ANNOTATION = "dev.redflag.junit.DisabledUnderRedflag";
  private static final String REASON = "disabled under Redflag";
  private static final String NOT_SELECTED = "Redflag runs only one test in this JVM";
  private static final String JUNIT4_FAILURE = "org.junit.runner.notification.Failure";
  private static final String RESULT = FrameworkObjects.TESTNG_RESULT;

  private final List<String> patterns;
  private final BiConsumer<Notice.Kind, String> notices;
  private final TestExtension extension;
  private final AtomicBoolean hinted;

  /** The thread that has reported the failure of its running JUnit 4 test. */
  private volatile @Nullable Thread lastJunit4Failure;

  /** Creates the controls. With twins, a failed test is reported as skipped, and gets no hint. */
  TestControls(
      List<String> patterns,
      BiConsumer<Notice.Kind, String> notices,
      TestExtension extension,
      boolean hints) {
    this.hinted = new AtomicBoolean(!hints);
    this.extension = extension;
    this.notices = notices;
    this.patterns = patterns;
  }

  @Override
  public Object platformSkip(Object node, Object context, Object result) {
    Object skipped =
        unobserved(
            t -> {
              if (!type(result, FrameworkObjects.DESCRIPTOR).isInstance(node)
                  || Boolean.TRUE.equals(result.getClass().getMethod("isSkipped").invoke(result))) {
                return null;
              }
              boolean selected = !extension.skipsNode(node) && !anyOf(node, extension::skipsMethod);
              if (selected && !isDisabledNode(node)) {
                return extension.replaces(node, context) ? new TestExtension.NotRun() : null;
              } else if (selected) {
                noteSkippedNodes(node);
              }
              return result
                  .getClass()
                  .getMethod("skip", String.class)
                  .invoke(null, selected ? REASON : NOT_SELECTED);
            });
    if (skipped instanceof TestExtension.NotRun notRun) {
      throw notRun;
    }
    return skipped == null ? result : skipped;
  }

  private boolean isDisabledNode(Object node) throws ReflectiveOperationException {
    Boolean disabled = testSource(node, this::isDisabled);
    // The platform is older than 1.7, or the engine's tests are not Java methods.
    return disabled == null
        ? matches(String.valueOf(FrameworkObjects.platformName(node)))
        : disabled;
  }

  private static boolean anyOf(Object node, BiPredicate<Class<?>, @Nullable Method> condition)
      throws ReflectiveOperationException {
    return Boolean.TRUE.equals(testSource(node, condition));
  }

  /** Tests the class and the method of a node, and returns null if they cannot be resolved. */
  private static @Nullable Boolean testSource(
      Object node, BiPredicate<Class<?>, @Nullable Method> condition)
      throws ReflectiveOperationException {
    Object source = orNull(call(node, FrameworkObjects.DESCRIPTOR, "getSource"));
    String kind = source == null ? "" : source.getClass().getName();
    boolean method = kind.equals(FrameworkObjects.METHOD_SOURCE);
    if (source == null || !(method || kind.equals(FrameworkObjects.CLASS_SOURCE))) {
      return false;
    }
    try {
      return call(source, kind, "getJavaClass") instanceof Class<?> c
          && condition.test(c, method ? (Method) call(source, kind, "getJavaMethod") : null);
    } catch (NoSuchMethodException | java.lang.reflect.InvocationTargetException e) {
      return null;
    }
  }

  private void noteSkippedNodes(Object node) throws ReflectiveOperationException {
    if (call(node, FrameworkObjects.DESCRIPTOR, "getChildren") instanceof Set<?> children
        && !children.isEmpty()) {
      for (Object child : children) {
        noteSkippedNodes(child);
      }
    } else {
      noteSkipped(FrameworkObjects.platformName(node));
    }
  }

  @Override
  public void platformResult(Object descriptor, Object result) {
    unobserved(
        t ->
            result.getClass().getMethod("getStatus").invoke(result).toString().equals("FAILED")
                && hint(
                    FrameworkObjects.platformName(descriptor),
                    orNull(result.getClass().getMethod("getThrowable").invoke(result))));
  }

  @Override
  public boolean junit4Ignores(Object runner, Object method) {
    return Boolean.TRUE.equals(unobserved(t -> new Junit4Skips(this).trySkip(runner, method)));
  }

  @Override
  public Object junit4Children(Object children, Object runner, Object notifier) {
    unobserved(
        t -> {
          extension.onJunit4Runner(runner);
          return null;
        });
    return new Junit4Skips(this).enabledChildren(children, runner, notifier);
  }

  @Override
  public void junit3Starting(Object test, Object notifier) {
    new Junit4Skips(this).removeDisabled(test, notifier);
  }

  @Override
  public void junit4Failed(Object failure) {
    lastJunit4Failure = Thread.currentThread();
    unobserved(
        t ->
            hint(
                FrameworkObjects.junit4Name(
                    Objects.requireNonNull(call(failure, JUNIT4_FAILURE, "getDescription"))),
                call(failure, JUNIT4_FAILURE, "getException")));
  }

  /** Returns true if the current thread has reported a JUnit 4 failure since the last call. */
  boolean takeJunit4Failure() {
    boolean failed = Thread.currentThread().equals(lastJunit4Failure);
    lastJunit4Failure = failed ? null : lastJunit4Failure;
    return failed;
  }

  /** Returns true if a TestNG result belongs to a test, and not to a configuration method. */
  static boolean isTestNgTest(Object result) throws ReflectiveOperationException {
    Object method = call(result, RESULT, "getMethod");
    return method != null
        && Boolean.TRUE.equals(call(method, FrameworkObjects.TESTNG_METHOD, "isTest"));
  }

  @Override
  public @Nullable RuntimeException testNgSkip(Object result) {
    return unobserved(
        t -> {
          // TestNG also announces a test that it skips itself, and catches no exception then.
          if (!isTestNgTest(result)
              || !Objects.equals(call(result, RESULT, "getStatus"), TESTNG_STARTED)) {
            return null;
          }
          Object method = Objects.requireNonNull(call(result, RESULT, "getMethod"));
          return trySkip(
                  call(method, FrameworkObjects.TESTNG_METHOD, "getRealClass"),
                  FrameworkObjects.javaMethodOf(method))
              ? (RuntimeException)
                  type(result, "org.testng.SkipException")
                      .getConstructor(String.class)
                      .newInstance(REASON)
              : null;
        });
  }

  @Override
  public void testNgResult(Object result, @Nullable AssertionError error) {
    unobserved(
        t -> {
          boolean failed = Objects.equals(call(result, RESULT, "getStatus"), TESTNG_FAILURE);
          Object thrown = call(result, RESULT, "getThrowable");
          if (error == null) {
            return failed
                && !FrameworkObjects.testNgPassed(result)
                && hint(FrameworkObjects.testNgName(result), thrown);
          }
          // A failed configuration method would make TestNG skip the tests, and leave them
          // unchecked.
          if (isTestNgTest(result)) {
            if (failed && thrown instanceof Throwable own) {
              error.initCause(own);
            }
            type(result, RESULT).getMethod("setThrowable", Throwable.class).invoke(result, error);
            type(result, RESULT).getMethod("setStatus", int.class).invoke(result, TESTNG_FAILURE);
          }
          return false;
        });
  }

  /** Returns true if a test method is disabled, and counts it as skipped. */
  boolean trySkip(@Nullable Object testClass, @Nullable Object testMethod) {
    if (!(testClass instanceof Class<?> c) || !(testMethod instanceof Method method)) {
      return false;
    } else if (extension.skipsMethod(c, method)) {
      return true;
    } else if (isDisabled(c, method)) {
      noteSkipped(c.getName() + "#" + method.getName());
      return true;
    }
    return false;
  }

  private boolean isDisabled(Class<?> c, @Nullable Method method) {
    return isAnnotated(c)
        || matches(c.getName())
        || (method != null
            && (isAnnotated(method) || matches(c.getName() + "#" + method.getName())));
  }

  private static boolean isAnnotated(AnnotatedElement element) {
    return Stream.of(element.getAnnotations())
        .anyMatch(a -> a.annotationType().getName().equals(ANNOTATION));
  }

  private boolean matches(String name) {
    return TestPattern.anyMatches(patterns, name);
  }

  private void noteSkipped(@Nullable String test) {
    notices.accept(Notice.Kind.SKIPPED_TEST, test + " is " + REASON + ".");
  }

  /** Adds the hint for the first test that fails without a finding, and returns true if it did. */
  private boolean hint(@Nullable String test, @Nullable Object thrown) {
    if (test == null
        || thrown instanceof RaceFailure
        || extension.isRepeating()
        || extension.hasExplained(test)
        || hinted.getAndSet(true)) {
      return false;
    }
    notices.accept(
        Notice.Kind.HINT,
        test
            + " failed without a finding. The agent slows tests down, which can break a test that depends on timing."
            + " To compare, run it without the agent (-Dredflag.skip in Maven, -Predflag.skip in Gradle)."
            + " To skip it under the agent only, use @DisabledUnderRedflag or the option disabledTests.");
    return true;
  }
}
