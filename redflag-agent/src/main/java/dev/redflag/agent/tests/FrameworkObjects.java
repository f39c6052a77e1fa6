package dev.redflag.agent.tests;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads and creates objects of test frameworks through their public API. It uses reflection,
 * because the agent cannot see the class loader of the tests.
 */
public final class FrameworkObjects {
  // The statuses of TestNG's ITestResult.
  public static final int TESTNG_SUCCESS = 1;
  public static final int TESTNG_FAILURE = 2;
  public static final int TESTNG_SKIP = 3;
  static final int TESTNG_STARTED = 16;

  static final String DESCRIPTOR = "org.junit.platform.engine.TestDescriptor";
  static final String METHOD_SOURCE = "org.junit.platform.engine.support.descriptor.MethodSource";
  static final String CLASS_SOURCE = "org.junit.platform.engine.support.descriptor.ClassSource";
  private static final String DESCRIPTION = "org.junit.runner.Description";
  static final String TESTNG_RESULT = "org.testng.ITestResult";
  static final String TESTNG_METHOD = "org.testng.ITestNGMethod";
  private static final String TESTNG_TEST = "org.testng.annotations.Test";

  /** How JUnit 4 shows a test: its method, and its class in parentheses. */
  private static final Pattern JUNIT4_TEST = Pattern.compile("(?s)(.*)\\((.*)\\)");

  private FrameworkObjects() {}

  /** Returns true if a descriptor of the JUnit Platform is a test, not only a container. */
  static boolean isTest(Object descriptor) throws ReflectiveOperationException {
    return Boolean.TRUE.equals(call(descriptor, DESCRIPTOR, "isTest"));
  }

  /** Returns the name of a descriptor of the JUnit Platform, or null if it is an engine. */
  public static @Nullable String platformName(Object descriptor)
      throws ReflectiveOperationException {
    Object parent = orNull(call(descriptor, DESCRIPTOR, "getParent"));
    if (parent == null) {
      return null;
    }
    Object source = orNull(call(descriptor, DESCRIPTOR, "getSource"));
    if (source != null && source.getClass().getName().equals(METHOD_SOURCE)) {
      return call(source, METHOD_SOURCE, "getClassName")
          + "#"
          + call(source, METHOD_SOURCE, "getMethodName");
    }
    String shown = String.valueOf(call(descriptor, DESCRIPTOR, "getDisplayName"));
    if (source != null && source.getClass().getName().equals(CLASS_SOURCE)) {
      return call(source, CLASS_SOURCE, "getClassName") + (isTest(descriptor) ? "#" + shown : "");
    }
    String ofParent = platformName(parent);
    return ofParent == null ? shown : ofParent + (ofParent.contains("#") ? " " : "#") + shown;
  }

  /** Returns the name of a JUnit 4 description. */
  public static String junit4Name(Object description) {
    // The getters of both parts parse this text too, but JUnit 4.5 lacks them.
    String shown = String.valueOf(Reflective.call(description, "getDisplayName"));
    Matcher test = JUNIT4_TEST.matcher(shown);
    return test.matches() ? test.group(2) + "#" + test.group(1) : shown;
  }

  /** Returns the name of the method of a TestNG result, or null if it has none yet. */
  public static @Nullable String testNgName(Object result) throws ReflectiveOperationException {
    Object method = call(result, TESTNG_RESULT, "getMethod");
    if (method == null || !(call(method, TESTNG_METHOD, "getRealClass") instanceof Class<?> c)) {
      return null;
    }
    return c.getName() + "#" + call(method, TESTNG_METHOD, "getMethodName");
  }

  static TestExtension.Result resultOf(Object platformResult) throws ReflectiveOperationException {
    Object status = platformResult.getClass().getMethod("getStatus").invoke(platformResult);
    return TestExtension.Result.valueOf(status.toString());
  }

  /** Returns the Java method of an {@code ITestNGMethod}, or null if it is a constructor. */
  public static @Nullable Method javaMethodOf(Object method) throws ReflectiveOperationException {
    Object member = Objects.requireNonNull(call(method, TESTNG_METHOD, "getConstructorOrMethod"));
    return (Method) member.getClass().getMethod("getMethod").invoke(member);
  }

  public static boolean testNgPassed(Object result) throws ReflectiveOperationException {
    return Boolean.TRUE.equals(call(result, TESTNG_RESULT, "isSuccess"))
        || testNgThrewAsExpected(result);
  }

  /**
   * Returns true if a TestNG test has thrown one of its {@code expectedExceptions}. TestNG calls
   * its listeners while such a result still counts as a failure.
   */
  private static boolean testNgThrewAsExpected(Object result) throws ReflectiveOperationException {
    Object thrown = call(result, TESTNG_RESULT, "getThrowable");
    Object method = call(result, TESTNG_RESULT, "getMethod");
    Method declared = (thrown == null || method == null) ? null : javaMethodOf(method);
    return declared != null
        && expectedExceptions(declared).stream().anyMatch(type -> type.isInstance(thrown));
  }

  /** Returns the exceptions of which a TestNG method must throw one. */
  public static List<Class<?>> expectedExceptions(Method method) {
    Annotation test =
        TestAnnotations.nearest(Set.of(TESTNG_TEST), method.getDeclaringClass(), method);
    return test == null
        ? List.of()
        : List.of((Class<?>[]) Reflective.get(test, "expectedExceptions"));
  }

  /**
   * Returns a result of the JUnit Platform, which is successful if an extension has replaced the
   * test.
   */
  static Object withoutNotRun(Object result) throws ReflectiveOperationException {
    Object thrown = orNull(result.getClass().getMethod("getThrowable").invoke(result));
    return thrown instanceof TestExtension.NotRun
        ? result.getClass().getMethod("successful").invoke(null)
        : result;
  }

  /** Returns a failed result of the JUnit Platform. The test's own failure becomes the cause. */
  static Object platformFailure(Object result, AssertionError error)
      throws ReflectiveOperationException {
    if (orNull(result.getClass().getMethod("getThrowable").invoke(result))
        instanceof Throwable own) {
      error.initCause(own);
    }
    return result.getClass().getMethod("failed", Throwable.class).invoke(null, error);
  }

  /** Reports the failure of a test to a JUnit 4 notifier. */
  static void reportJunit4Failure(Object notifier, Object description, AssertionError error)
      throws ReflectiveOperationException {
    Class<?> failure = type(description, "org.junit.runner.notification.Failure");
    Object reported =
        failure
            .getConstructor(type(description, DESCRIPTION), Throwable.class)
            .newInstance(description, error);
    type(description, "org.junit.runner.notification.RunNotifier")
        .getMethod("fireTestFailure", failure)
        .invoke(notifier, reported);
  }

  static @Nullable Object call(Object receiver, String type, String name)
      throws ReflectiveOperationException {
    Method method = type(receiver, type).getMethod(name);
    return method.invoke(receiver);
  }

  public static Class<?> type(Object near, String name) throws ClassNotFoundException {
    return Class.forName(name, false, near.getClass().getClassLoader());
  }

  static @Nullable Object orNull(@Nullable Object optional) {
    return optional instanceof Optional<?> value ? value.orElse(null) : null;
  }
}
