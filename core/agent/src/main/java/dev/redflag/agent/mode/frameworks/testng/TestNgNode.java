package dev.redflag.agent.mode.frameworks.testng;

import static dev.redflag.agent.tests.Reflective.callAs;

import dev.redflag.agent.mode.frameworks.adapter.Framework;
import dev.redflag.agent.tests.FoundTest;
import dev.redflag.agent.tests.Labels;
import dev.redflag.agent.tests.Marks;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestAnnotations;
import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestIds;
import dev.redflag.agent.tests.TestNode;
import java.lang.annotation.Annotation;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A test of TestNG. Its source is an {@code ITestResult}, unless the test was found without one.
 */
public record TestNgNode(Object source) implements TestNode {
  // The statuses of a result.
  public static final int SUCCESS = 1;
  public static final int FAILURE = 2;
  public static final int SKIP = 3;
  static final int STARTED = 16;
  static final String RESULT = "org.testng.ITestResult";
  static final String METHOD = "org.testng.ITestNGMethod";
  private static final String TEST = "org.testng.annotations.Test";

  /** Returns the name of the method of a TestNG result, or null if it has none yet. */
  public static @Nullable String nameOf(Object result) throws ReflectiveOperationException {
    Object method = callAs(result, RESULT, "getMethod");
    return method == null
        ? null
        : classOf(method).getName() + "#" + callAs(method, METHOD, "getMethodName");
  }

  /** Returns the class that runs an {@code ITestNGMethod}, which may have inherited it. */
  public static Class<?> classOf(Object method) throws ReflectiveOperationException {
    Object owner = callAs(method, METHOD, "getTestClass");
    return (Class<?>)
        Objects.requireNonNull(
            owner == null
                ? callAs(method, METHOD, "getRealClass")
                : callAs(owner, "org.testng.IClass", "getRealClass"));
  }

  /** Returns the {@code ITestNGMethod} of a result. */
  public static Object methodOf(Object result) throws ReflectiveOperationException {
    return Objects.requireNonNull(callAs(result, RESULT, "getMethod"));
  }

  /** Returns the Java method of an {@code ITestNGMethod}, or null if it is a constructor. */
  public static @Nullable Method javaMethodOf(Object method) throws ReflectiveOperationException {
    Object member = Objects.requireNonNull(callAs(method, METHOD, "getConstructorOrMethod"));
    return (Method) member.getClass().getMethod("getMethod").invoke(member);
  }

  public static boolean hasPassed(Object result) throws ReflectiveOperationException {
    return Boolean.TRUE.equals(callAs(result, RESULT, "isSuccess")) || threwAsExpected(result);
  }

  /**
   * Returns true if a TestNG test has thrown one of its {@code expectedExceptions}. TestNG calls
   * its listeners while such a result still counts as a failure.
   */
  private static boolean threwAsExpected(Object result) throws ReflectiveOperationException {
    Object thrown = callAs(result, RESULT, "getThrowable");
    Object method = callAs(result, RESULT, "getMethod");
    Method declared = (thrown == null || method == null) ? null : javaMethodOf(method);
    return declared != null
        && expectedExceptions(declared).stream().anyMatch(type -> type.isInstance(thrown));
  }

  /** Returns the exceptions of which a TestNG method must throw one. */
  public static List<Class<?>> expectedExceptions(Method method) {
    Annotation test = TestAnnotations.nearest(Set.of(TEST), method.getDeclaringClass(), method);
    return test == null
        ? List.of()
        : List.of((Class<?>[]) Reflective.get(test, "expectedExceptions"));
  }

  /** Returns true if a result belongs to a test, and not to a configuration method. */
  public static boolean isOfTest(Object result) throws ReflectiveOperationException {
    Object method = callAs(result, RESULT, "getMethod");
    return method != null && Boolean.TRUE.equals(callAs(method, METHOD, "isTest"));
  }

  @Override
  public FoundTest find(TestIds ids) {
    return find(
        ids,
        (Class<?>) Reflective.get(Reflective.get(source, "getTestClass"), "getRealClass"),
        (String) Reflective.get(Reflective.get(source, "getMethod"), "getMethodName"),
        Reflective.call(source, "getParameters"));
  }

  /** Counts and describes an invocation, given the array of its arguments if they are known. */
  public FoundTest find(TestIds ids, Class<?> type, String method, @Nullable Object arguments) {
    String name = type.getName() + "#" + method;
    String position = "#" + ids.count(name);
    String shown = Labels.ofArguments(arguments);
    String label = Labels.of("", shown);
    String key =
        arguments == null ? position : label + "." + ids.numberOf(name + ' ' + label, position);
    TestId id = new TestId(Framework.TESTNG.name(), type.getName(), name, key, position);
    return new FoundTest(id, this, type, shown.isEmpty() ? null : shown, Marks.byName(type, id));
  }

  @Override
  public Map<String, String> parameters() {
    return result().map(result -> TestNgContext.of(result).parameters()).orElse(Map.of());
  }

  @Override
  public List<String> prerequisites() {
    return result().map(TestNgContext::prerequisitesOf).orElse(List.of());
  }

  @Override
  public Set<String> selectedInClass() {
    return result().map(TestNgContext::selectedInClassOf).orElse(Set.of());
  }

  /** On the JUnit Platform, only the thread knows TestNG's own result. */
  private Optional<Object> result() {
    if (Reflective.declared(source.getClass(), "getTestContext", 0) != null) {
      return Optional.of(source);
    }
    try {
      Method current =
          Reflective.type(source, "org.testng.Reporter").getMethod("getCurrentTestResult");
      return Optional.ofNullable(Reflective.invoke(current, null));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot read the current result of TestNG", e);
    }
  }

  @Override
  public boolean isOrdered(Class<?> type) {
    return Stream.of(type.getMethods())
        .flatMap(method -> Stream.of(method.getAnnotations()))
        .anyMatch(TestNgNode::orders);
  }

  private static boolean orders(Annotation test) {
    return test.annotationType().getName().equals("org.testng.annotations.Test")
        && (!Reflective.get(test, "priority").equals(0)
            || ((Object[]) Reflective.get(test, "dependsOnMethods")).length > 0
            || ((Object[]) Reflective.get(test, "dependsOnGroups")).length > 0);
  }

  @Override
  public @Nullable String classTearDown() {
    return null;
  }

  /** Returns true if a method has an annotation of TestNG whose simple name matches a pattern. */
  public static boolean hasAnnotation(Executable method, String pattern) {
    return Stream.of(method.getAnnotations())
        .anyMatch(
            annotation ->
                annotation
                    .annotationType()
                    .getName()
                    .matches("org\\.testng\\.annotations\\." + pattern));
  }
}
