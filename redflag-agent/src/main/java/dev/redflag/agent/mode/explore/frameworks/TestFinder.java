package dev.redflag.agent.mode.explore.frameworks;

import dev.redflag.agent.mode.explore.frameworks.FoundTest.Mark;
import dev.redflag.agent.tests.FrameworkObjects;
import dev.redflag.agent.tests.Reflective;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the objects with which the frameworks report their tests in the test JVM. */
public record TestFinder(TestIds ids) {
  /** Returns true if an object is the descriptor of a test class that no other class encloses. */
  public static boolean isOutermostClass(Object source) {
    Object parent = isDescriptor(source) ? TestIds.parentOf(source) : null;
    return parent != null
        && Reflective.get(parent, "getUniqueId").toString().matches(".*\\[engine:[^]]*]");
  }

  /** Returns true if the object that a framework has reported is a test, and not a container. */
  public static boolean isTest(Object source) {
    return !isDescriptor(source) || Boolean.TRUE.equals(Reflective.call(source, "isTest"));
  }

  /** Returns true if the object that a framework has reported is a test of Jupiter. */
  public static boolean isJupiterTest(Object source) {
    return source.getClass().getName().startsWith("org.junit.jupiter.") && isTest(source);
  }

  private static boolean isDescriptor(Object source) {
    return Stream.of(source.getClass().getMethods())
        .anyMatch(m -> m.getName().equals("getUniqueId"));
  }

  /**
   * Describes a test. Call this once for each execution.
   *
   * @param name the test's name if its framework is unknown
   */
  public FoundTest find(Object source, String name) {
    if (isJupiterTest(source)) {
      Object method = TestIds.methodDescriptor(source);
      Class<?> type = (Class<?>) Reflective.get(method, "getTestClass");
      Mark mark = Marks.of(type, (Method) Reflective.get(method, "getTestMethod"));
      return new FoundTest(
          ids.ofJupiter(source), source, type, TestIds.displayNameOf(source), mark);
    } else if (isDescriptor(source)) {
      return ofOtherEngine(source, name);
    } else if (source.getClass().getName().startsWith("org.junit.")) {
      return ofJunit4(source);
    }
    Class<?> type =
        (Class<?>) Reflective.get(Reflective.get(source, "getTestClass"), "getRealClass");
    String method = (String) Reflective.get(Reflective.get(source, "getMethod"), "getMethodName");
    Object arguments = Reflective.call(source, "getParameters");
    return ofTestNg(ids.ofTestNg(type, method, arguments), source, type, arguments);
  }

  static FoundTest ofTestNg(TestId id, Object source, Class<?> type, @Nullable Object arguments) {
    String shown = Labels.ofArguments(arguments);
    return new FoundTest(id, source, type, shown.isEmpty() ? null : shown, markOf(type, id));
  }

  private FoundTest ofOtherEngine(Object descriptor, String name) {
    String engine = engineOf(descriptor);
    Object source = Reflective.orNull(Reflective.call(descriptor, "getSource"));
    if (engine.equals("junit-vintage")) {
      return ofJunit4(Reflective.get(descriptor, "getDescription"));
    } else if (engine.equals("testng") && source != null) {
      Class<?> type = (Class<?>) Reflective.get(source, "getJavaClass");
      String method = (String) Reflective.get(source, "getMethodName");
      String shown = (String) Reflective.get(descriptor, "getDisplayName");
      TestId id = ids.ofTestNg(type, method, null);
      return new FoundTest(
          id, descriptor, type, shown.equals(method) ? null : shown, markOf(type, id));
    }
    TestId id = ids.ofJunit4Name(name);
    return new FoundTest(id, descriptor, null, null, Mark.NONE);
  }

  private static String engineOf(Object descriptor) {
    return Reflective.get(descriptor, "getUniqueId")
        .toString()
        .replaceFirst(".*\\[engine:([^]]*)].*", "$1");
  }

  private FoundTest ofJunit4(Object description) {
    TestId id = ids.ofJunit4(description);
    Class<?> type = junit4Class(description, id.className());
    return new FoundTest(id, description, type, null, markOf(type, id));
  }

  /** Does what {@code Description.getTestClass} does, which JUnit 4.5 lacks. */
  private static @Nullable Class<?> junit4Class(Object description, String name) {
    try {
      return FrameworkObjects.type(description, name);
    } catch (ClassNotFoundException e) {
      return null;
    }
  }

  /**
   * Returns why a test cannot be repeated, or null if it can. Call this in the framework's own
   * call.
   */
  public static @Nullable String whyUnsupported(FoundTest test) {
    if (test.id().framework() != TestId.Framework.JUNIT4) {
      return null;
    } else if (isDescriptor(test.source())) {
      return "the test engine " + engineOf(test.source()) + " is not supported";
    }
    boolean repeatable =
        Stream.of(new Throwable().getStackTrace())
            .anyMatch(
                frame ->
                    frame.getMethodName().equals("runLeaf")
                        || frame.getClassName().equals("junit.framework.TestResult"));
    return (repeatable && test.type() != null)
        ? null
        : "the runner " + runnerOf(test.type()) + " is not supported";
  }

  private static String runnerOf(@Nullable Class<?> type) {
    for (Annotation annotation : type == null ? new Annotation[0] : type.getAnnotations()) {
      if (annotation.annotationType().getName().equals("org.junit.runner.RunWith")) {
        return ((Class<?>) Reflective.get(annotation, "value")).getName();
      }
    }
    return "of its class";
  }

  private static Mark markOf(@Nullable Class<?> type, TestId test) {
    if (type == null) {
      return Mark.NONE;
    }
    String methodName = test.method().substring(test.method().indexOf('#') + 1);
    Method method =
        Stream.of(type.getMethods())
            .filter(m -> m.getName().equals(methodName))
            .findFirst()
            .orElse(null);
    return Marks.of(type, method);
  }
}
