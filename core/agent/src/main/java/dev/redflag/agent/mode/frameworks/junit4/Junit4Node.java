package dev.redflag.agent.mode.frameworks.junit4;

import dev.redflag.agent.context.CallStack;
import dev.redflag.agent.mode.frameworks.adapter.BuildListeners;
import dev.redflag.agent.mode.frameworks.adapter.Framework;
import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.tests.FoundTest;
import dev.redflag.agent.tests.Labels;
import dev.redflag.agent.tests.Marks;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestAnnotations;
import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestIds;
import dev.redflag.agent.tests.TestNode;
import dev.redflag.text.TestNames;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A {@code Description} of JUnit 4. */
public record Junit4Node(Object source) implements TestNode {
  /** How JUnit 4 shows a test: its method, and its class in parentheses. */
  private static final Pattern JUNIT4_TEST = Pattern.compile("(?s)(.*)\\((.*)\\)");

  /** Returns the name of a JUnit 4 description. */
  public static String nameOf(Object description) {
    // The getters of both parts parse this text too, but JUnit 4.5 lacks them.
    String shown = String.valueOf(Reflective.call(description, "getDisplayName"));
    Matcher test = JUNIT4_TEST.matcher(shown);
    return test.matches() ? test.group(2) + "#" + test.group(1) : shown;
  }

  /** Returns the descriptions of all tests that a runner announces. */
  public static List<Object> testsOf(Object runner) {
    List<Object> tests = new ArrayList<>();
    addTests(Reflective.get(runner, "getDescription"), tests);
    return tests;
  }

  private static void addTests(Object description, List<Object> tests) {
    List<?> children = (List<?>) Reflective.get(description, "getChildren");
    if (children.isEmpty()) {
      tests.add(description);
    }
    children.forEach(child -> addTests(child, tests));
  }

  /** Notes the arguments with which a runner of JUnit 4 is about to run its tests. */
  static void onRunner(TestIds ids, Object runner) {
    if (LibraryField.RUNNER_ARGUMENTS.of(runner) instanceof Object[] arguments
        && LibraryField.RUNNER_NAME.of(runner) instanceof String name) {
      Object className = Reflective.get(Reflective.get(runner, "getTestClass"), "getName");
      ids.notes.put(className + name, Labels.ofArguments(arguments));
    }
  }

  /** Returns the id of a JUnit 4 test whose name has the form {@code Class#method}. */
  public static TestId idOf(TestIds ids, String test) {
    String className = TestId.classOf(test);
    String name = className + "#" + test.substring(test.indexOf('#') + 1);
    String method = TestNames.methodOf(name);
    String variant = name.substring(method.length());
    String label = Labels.of(variant, ids.notes.getOrDefault(className + variant, ""));
    return new TestId(
        Framework.JUNIT4.name(),
        className,
        name,
        label + "." + ids.numberOf(method + ' ' + label, name),
        "#" + ids.numberOf(method, name));
  }

  @Override
  public FoundTest find(TestIds ids) {
    TestId id = idOf(ids, nameOf(source));
    return new FoundTest(id, this, testClass(), null, Marks.byName(testClass(), id));
  }

  /** Does what {@code Description.getTestClass} does, which JUnit 4.5 lacks. */
  private @Nullable Class<?> testClass() {
    try {
      return Reflective.type(source, TestId.classOf(nameOf(source)));
    } catch (ClassNotFoundException e) {
      return null;
    }
  }

  @Override
  public @Nullable String whyUnsupported() {
    boolean repeatable =
        CallStack.contains(
            frame ->
                frame.getMethodName().equals("runLeaf")
                    || frame.getClassName().equals("junit.framework.TestResult"));
    return (repeatable && testClass() != null)
        ? null
        : "the runner " + runnerOf(testClass()) + " is not supported";
  }

  private static String runnerOf(@Nullable Class<?> type) {
    for (Annotation annotation : type == null ? new Annotation[0] : type.getAnnotations()) {
      if (annotation.annotationType().getName().equals("org.junit.runner.RunWith")) {
        return ((Class<?>) Reflective.get(annotation, "value")).getName();
      }
    }
    return "of its class";
  }

  @Override
  public Map<String, String> parameters() {
    return BuildListeners.parameters();
  }

  @Override
  public boolean isOrdered(Class<?> type) {
    return TestAnnotations.nearest(
            Set.of("org.junit.FixMethodOrder", "org.junit.runner.OrderWith"), type, null)
        != null;
  }

  @Override
  public String classTearDown() {
    return "org.junit.AfterClass";
  }
}
