package dev.redflag.agent.mode.explore.frameworks;

import dev.redflag.agent.mode.explore.frameworks.TestId.Framework;
import dev.redflag.agent.tests.FrameworkObjects;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.TestPath;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Gives the tests of one JVM their ids. An invocation's key consists of its label and of the number
 * of its earlier siblings with that label, so all siblings must be seen in order. Safe for several
 * threads.
 */
public final class TestIds {
  private static final String JUPITER = "[engine:junit-jupiter]";
  private static final Pattern NUMBERED = Pattern.compile("/\\[([a-z-]+):#(\\d+)]$");

  /** By group, the number of each of its members. */
  private final Map<String, Map<String, Integer>> groups = new HashMap<>();

  /** By position, the keys of Jupiter's invocations, dynamic tests and dynamic containers. */
  private final Map<String, String> jupiterKeys = new HashMap<>();

  /** By class and name, the arguments of JUnit 4's parameterized runners. */
  private final Map<String, String> junit4Arguments = new HashMap<>();

  private final Map<String, Integer> testNgInvocations = new HashMap<>();

  /** Returns the number of a member within its group, from 1. A test that is rerun keeps it. */
  private int numberOf(String group, String member) {
    Map<String, Integer> members = groups.computeIfAbsent(group, name -> new HashMap<>());
    int next = members.size() + 1;
    return members.computeIfAbsent(member, name -> next);
  }

  /** Notes a descriptor that an engine of the JUnit Platform has created while it runs. */
  public synchronized void onRegister(Object descriptor) {
    String position = positionOf(descriptor);
    Matcher last = NUMBERED.matcher(position);
    Object parent = parentOf(descriptor);
    if (parent == null || !last.find()) {
      return;
    }
    String siblings = positionOf(parent);
    if (numberOf(siblings, position) != Integer.parseInt(last.group(2))) {
      return; // A filter has hidden some of its siblings.
    }
    String label =
        Labels.of((String) Reflective.get(descriptor, "getDisplayName"), argumentsOf(descriptor));
    int number = numberOf(siblings + label, position);
    jupiterKeys.put(
        position, keyOf(parent) + "/[" + last.group(1) + ":" + label + "." + number + "]");
  }

  private static String argumentsOf(Object descriptor) {
    Object invocation = Reflective.field(descriptor, "invocationContext");
    Object arguments = invocation == null ? null : Reflective.field(invocation, "arguments");
    boolean wrapped = arguments != null && !(arguments instanceof Object[]);
    return Labels.ofArguments(
        (arguments != null && wrapped) ? Reflective.field(arguments, "all") : arguments);
  }

  private String keyOf(Object descriptor) {
    String position = positionOf(descriptor);
    String registered = jupiterKeys.get(position);
    Object parent = parentOf(descriptor);
    if (registered != null || parent == null || !position.contains(":#")) {
      return registered == null ? position : registered;
    }
    return keyOf(parent) + position.substring(positionOf(parent).length());
  }

  /** Returns a descriptor's unique id without the suites around it; empty for another engine. */
  private static String positionOf(Object descriptor) {
    String id = Reflective.get(descriptor, "getUniqueId").toString();
    return id.contains(JUPITER) ? id.substring(id.lastIndexOf(JUPITER)) : "";
  }

  static @Nullable Object parentOf(Object descriptor) {
    return Reflective.orNull(Reflective.call(descriptor, "getParent"));
  }

  /** Returns true if a descriptor of the JUnit Platform is, or contains, one of some tests. */
  public synchronized boolean leadsTo(Object descriptor, List<TestPath> tests) {
    String position = positionOf(descriptor) + "/";
    String key = keyOf(descriptor) + "/";
    return position.length() > 1
        && tests.stream()
            .map(test -> test.path() + "/")
            .anyMatch(path -> path.startsWith(key) || path.startsWith(position));
  }

  /**
   * Returns the id of a Jupiter descriptor that is a test method, an invocation or a dynamic test.
   */
  public synchronized TestId ofJupiter(Object descriptor) {
    Object method = methodDescriptor(descriptor);
    String position = positionOf(descriptor);
    StringBuilder name = new StringBuilder();
    name.append(((Class<?>) Reflective.get(method, "getTestClass")).getName()).append('#');
    name.append(((Method) Reflective.get(method, "getTestMethod")).getName());
    name.append(position.substring(positionOf(method).length()).replaceAll("/\\[[a-z-]+:#", "["));
    String classSegment = position.split("/", -1)[1];
    String className =
        classSegment.substring(classSegment.indexOf(':') + 1, classSegment.length() - 1);
    return new TestId(Framework.JUPITER, className, name.toString(), keyOf(descriptor), position);
  }

  /** Returns the Jupiter descriptor of the method that is, or that creates, a test. */
  static Object methodDescriptor(Object descriptor) {
    Object node = descriptor;
    while (Reflective.declared(node.getClass(), "getTestMethod", 0) == null
        || NUMBERED.matcher(positionOf(node)).find()) {
      node = Objects.requireNonNull(parentOf(node));
    }
    return node;
  }

  /** Returns the names that Jupiter shows for a test and its variants, unless they say nothing. */
  static @Nullable String displayNameOf(Object descriptor) {
    Object method = methodDescriptor(descriptor);
    String usual = ((Method) Reflective.get(method, "getTestMethod")).getName() + "(";
    Deque<String> names = new ArrayDeque<>();
    for (Object node = descriptor; node != null; node = parentOf(node)) {
      String shown = (String) Reflective.get(node, "getDisplayName");
      if (node.equals(method)
          ? !shown.startsWith(usual)
          : NUMBERED.matcher(positionOf(node)).find()) {
        names.addFirst(shown);
      }
    }
    return names.isEmpty() ? null : String.join(" > ", names);
  }

  /** Notes the arguments with which a runner of JUnit 4 is about to run its tests. */
  public synchronized void onJunit4Runner(Object runner) {
    if (Reflective.field(runner, "parameters") instanceof Object[] arguments
        && Reflective.field(runner, "name") instanceof String name) {
      Object className = Reflective.get(Reflective.get(runner, "getTestClass"), "getName");
      junit4Arguments.put(className + name, Labels.ofArguments(arguments));
    }
  }

  TestId ofJunit4(Object description) {
    return ofJunit4Name(FrameworkObjects.junit4Name(description));
  }

  /** Returns the id of a JUnit 4 test whose name has the form {@code Class#method}. */
  synchronized TestId ofJunit4Name(String test) {
    String className = TestId.classOf(test);
    String name = className + "#" + test.substring(test.indexOf('#') + 1);
    String method = ExploredTest.methodOf(name);
    String variant = name.substring(method.length());
    String label = Labels.of(variant, junit4Arguments.getOrDefault(className + variant, ""));
    return new TestId(
        Framework.JUNIT4,
        className,
        name,
        label + "." + numberOf(method + ' ' + label, name),
        "#" + numberOf(method, name));
  }

  /**
   * Counts one more invocation of a TestNG method, and returns its id.
   *
   * @param arguments the array of its arguments, or null if they are not known
   */
  synchronized TestId ofTestNg(Class<?> type, String method, @Nullable Object arguments) {
    String name = type.getName() + "#" + method;
    String position = "#" + testNgInvocations.merge(name, 1, Integer::sum);
    String label = Labels.of("", Labels.ofArguments(arguments));
    String key =
        arguments == null ? position : label + "." + numberOf(name + ' ' + label, position);
    return new TestId(Framework.TESTNG, type.getName(), name, key, position);
  }
}
