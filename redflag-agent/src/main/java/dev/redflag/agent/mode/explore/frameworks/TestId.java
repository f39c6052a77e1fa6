package dev.redflag.agent.mode.explore.frameworks;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;

/**
 * Names a test so that another JVM can find it.
 *
 * @param className the class that a framework must run to reach the test
 * @param name the name in reports, ids and schedule files
 * @param key distinguishes the test from all others of its class
 */
public record TestId(Framework framework, String className, String name, String key) {
  private static final String JUPITER = "[engine:junit-jupiter]";

  /** The frameworks whose tests can be repeated. */
  public enum Framework {
    JUPITER,
    /** JUnit 4, which also runs the tests of JUnit 3. */
    JUNIT4,
    TESTNG
  }

  /**
   * Returns the id of a Jupiter descriptor that is a test method, an invocation or a dynamic test.
   */
  static TestId ofJupiter(Object descriptor) {
    Object method = methodDescriptor(descriptor);
    String key = jupiterKey(descriptor);
    StringBuilder name = new StringBuilder();
    name.append(((Class<?>) Reflective.get(method, "getTestClass")).getName()).append('#');
    name.append(((Method) Reflective.get(method, "getTestMethod")).getName());
    String numbered = key.substring(key.replaceFirst("(/\\[[a-z-]+:#\\d+])*$", "").length());
    name.append(numbered.replaceAll("/\\[[a-z-]+:#", "["));
    String classSegment = key.split("/", -1)[1];
    String className =
        classSegment.substring(classSegment.indexOf(':') + 1, classSegment.length() - 1);
    return new TestId(Framework.JUPITER, className, name.toString(), key);
  }

  /** Returns the Jupiter descriptor of the method that is, or that creates, a test. */
  static Object methodDescriptor(Object descriptor) {
    Object node = descriptor;
    while (Reflective.declared(node.getClass(), "getTestMethod", 0) == null) {
      node = Objects.requireNonNull(Reflective.orNull(Reflective.call(node, "getParent")));
    }
    return node;
  }

  /** Returns a descriptor's unique id without the suites around it; empty for another engine. */
  static String jupiterKey(Object descriptor) {
    String id = Reflective.get(descriptor, "getUniqueId").toString();
    return id.contains(JUPITER) ? id.substring(id.lastIndexOf(JUPITER)) : "";
  }

  static TestId ofJunit4(Object description) {
    String className = String.valueOf(Reflective.call(description, "getClassName"));
    return ofJunit4(className, String.valueOf(Reflective.call(description, "getMethodName")));
  }

  static TestId ofJunit4(String className, String method) {
    return new TestId(Framework.JUNIT4, className, className + "#" + method, method);
  }

  /**
   * Returns the id of one invocation of a TestNG method.
   *
   * @param invocations how often each method has been invoked; this call counts one more
   */
  static TestId ofTestNg(Class<?> type, String method, Map<String, Integer> invocations) {
    String name = type.getName() + "#" + method;
    return new TestId(
        Framework.TESTNG,
        type.getName(),
        name,
        method + "#" + invocations.merge(name, 1, Integer::sum));
  }

  /** Returns true if this test is a descriptor of the JUnit Platform, or lies within it. */
  public boolean isWithin(Object descriptor) {
    String prefix = jupiterKey(descriptor);
    return !prefix.isEmpty() && (key + "/").startsWith(prefix + "/");
  }

  /** Returns the class in a name of the form {@code Class#method}, or else the whole name. */
  public static String classOf(String name) {
    int end = name.indexOf('#');
    return end < 0 ? name : name.substring(0, end);
  }
}
