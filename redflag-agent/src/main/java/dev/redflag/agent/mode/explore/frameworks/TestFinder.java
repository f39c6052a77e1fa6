package dev.redflag.agent.mode.explore.frameworks;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the objects with which the frameworks report their tests in the test JVM. */
public final class TestFinder {
  /**
   * The settings of Jupiter that change how a class runs. A build tool may pass them to it alone.
   */
  private static final List<String> JUPITER_SETTINGS =
      List.of(
          "junit.jupiter.testinstance.lifecycle.default",
          "junit.jupiter.extensions.autodetection.enabled",
          "junit.jupiter.conditions.deactivate",
          "junit.jupiter.testmethod.order.default",
          "junit.jupiter.tempdir.scope");

  private final Map<String, Integer> testNgInvocations =
      Collections.synchronizedMap(new HashMap<>());

  /**
   * Returns true if a descriptor of the JUnit Platform is a test of Jupiter that has
   * {@code @Explore}.
   */
  public static boolean isMarkedJupiterTest(Object descriptor) {
    return isJupiterTest(descriptor) && marksOfJupiter(descriptor) > 0;
  }

  /** Returns true if an object is the descriptor of a test class that no other class encloses. */
  public static boolean isOutermostClass(Object source) {
    Object parent =
        isDescriptor(source) ? Reflective.orNull(Reflective.call(source, "getParent")) : null;
    return parent != null
        && Reflective.get(parent, "getUniqueId").toString().matches(".*\\[engine:[^]]*]");
  }

  /** Returns true if the object that a framework has reported is a test, and not a container. */
  public static boolean isTest(Object source) {
    return !isDescriptor(source) || Boolean.TRUE.equals(Reflective.call(source, "isTest"));
  }

  /**
   * Describes a test. Call this once for each execution, in the framework's own call.
   *
   * @param name the test's name if its framework is unknown
   */
  public FoundTest find(Object source, String name) {
    if (isJupiterTest(source)) {
      Object method = TestId.methodDescriptor(source);
      Class<?> type = (Class<?>) Reflective.get(method, "getTestClass");
      return new FoundTest(
          TestId.ofJupiter(source), type, null, marksOfJupiter(source), settingsOf(method));
    } else if (isDescriptor(source)) {
      return ofOtherEngine(source, name);
    } else if (source.getClass().getName().startsWith("org.junit.")) {
      return ofJunit4(source);
    }
    Class<?> type =
        (Class<?>) Reflective.get(Reflective.get(source, "getTestClass"), "getRealClass");
    return ofTestNg(
        type, (String) Reflective.get(Reflective.get(source, "getMethod"), "getMethodName"));
  }

  private static boolean isDescriptor(Object source) {
    return Stream.of(source.getClass().getMethods())
        .anyMatch(m -> m.getName().equals("getUniqueId"));
  }

  /** Returns true if the object that a framework has reported is a test of Jupiter. */
  public static boolean isJupiterTest(Object source) {
    return source.getClass().getName().startsWith("org.junit.jupiter.") && isTest(source);
  }

  private static int marksOfJupiter(Object descriptor) {
    Object method = TestId.methodDescriptor(descriptor);
    return Marks.schedulesOf(
        (Class<?>) Reflective.get(method, "getTestClass"),
        (Method) Reflective.get(method, "getTestMethod"));
  }

  private static Map<String, String> settingsOf(Object descriptor) {
    Map<String, String> settings = new HashMap<>();
    Object configuration = Reflective.field(descriptor, "configuration");
    for (String key : configuration == null ? List.<String>of() : JUPITER_SETTINGS) {
      Object value =
          configuration == null
              ? null
              : Reflective.call(configuration, "getRawConfigurationParameter", key);
      if (Reflective.orNull(value) instanceof String text) {
        settings.put(key, text);
      }
    }
    return settings;
  }

  private FoundTest ofOtherEngine(Object descriptor, String name) {
    String engine =
        Reflective.get(descriptor, "getUniqueId")
            .toString()
            .replaceFirst(".*\\[engine:([^]]*)].*", "$1");
    Object source = Reflective.orNull(Reflective.call(descriptor, "getSource"));
    if (engine.equals("junit-vintage")) {
      return ofJunit4(Reflective.get(descriptor, "getDescription"));
    } else if (engine.equals("testng") && source != null) {
      return ofTestNg(
          (Class<?>) Reflective.get(source, "getJavaClass"),
          (String) Reflective.get(source, "getMethodName"));
    }
    TestId id = TestId.ofJunit4(TestId.classOf(name), name.replaceFirst("^[^#]*#", ""));
    return new FoundTest(id, null, "the test engine " + engine + " is not supported", 0, Map.of());
  }

  private static FoundTest ofJunit4(Object description) {
    TestId id = TestId.ofJunit4(description);
    Class<?> type = (Class<?>) Reflective.call(description, "getTestClass");
    boolean repeatable =
        Stream.of(new Throwable().getStackTrace())
            .anyMatch(
                frame ->
                    frame.getMethodName().equals("runLeaf")
                        || frame.getClassName().equals("junit.framework.TestResult"));
    String unsupported =
        (repeatable && type != null) ? null : "the runner " + runnerOf(type) + " is not supported";
    return new FoundTest(
        id, type, unsupported, marksOf(type, id.key().replaceFirst("[\\[(].*", "")), Map.of());
  }

  private static String runnerOf(@Nullable Class<?> type) {
    for (Annotation annotation : type == null ? new Annotation[0] : type.getAnnotations()) {
      if (annotation.annotationType().getName().equals("org.junit.runner.RunWith")) {
        return ((Class<?>) Reflective.get(annotation, "value")).getName();
      }
    }
    return "of its class";
  }

  private FoundTest ofTestNg(Class<?> type, String method) {
    return new FoundTest(
        TestId.ofTestNg(type, method, testNgInvocations),
        type,
        null,
        marksOf(type, method),
        Map.of());
  }

  private static int marksOf(@Nullable Class<?> type, String methodName) {
    if (type == null) {
      return 0;
    }
    Method method =
        Stream.of(type.getMethods())
            .filter(m -> m.getName().equals(methodName))
            .findFirst()
            .orElse(null);
    return Marks.schedulesOf(type, method);
  }
}
