package dev.redflag.agent.mode.frameworks.platform;

import dev.redflag.agent.mode.frameworks.adapter.Framework;
import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.tests.Labels;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestIds;
import dev.redflag.analysis.explore.TestPath;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Derives ids and names from Jupiter's descriptors. The notes hold the keys by position. */
public final class JupiterIds {
  private static final String JUPITER = "[engine:junit-jupiter]";

  private static final Pattern NUMBERED = Pattern.compile("/\\[([a-z-]+):#(\\d+)]$");

  private JupiterIds() {}

  /** Notes a descriptor that an engine of the JUnit Platform has created while it runs. */
  static void onRegister(TestIds ids, Object descriptor) {
    String position = positionOf(descriptor);
    Matcher last = NUMBERED.matcher(position);
    Object parent = parentOf(descriptor);
    if (parent == null || !last.find()) {
      return;
    }
    String siblings = positionOf(parent);
    if (ids.numberOf(siblings, position) != Integer.parseInt(last.group(2))) {
      return; // A filter has hidden some of its siblings.
    }
    String label =
        Labels.of(
            (String) Reflective.get(descriptor, "getDisplayName"),
            Labels.ofArguments(argumentsOf(LibraryField.INVOCATION_CONTEXT.of(descriptor))));
    int number = ids.numberOf(siblings + label, position);
    ids.notes.put(
        position, keyOf(ids, parent) + "/[" + last.group(1) + ":" + label + "." + number + "]");
  }

  /** Returns the arguments in the context of a parameterized test's invocation, if it is one. */
  public static Object @Nullable [] argumentsOf(@Nullable Object invocation) {
    Object arguments = LibraryField.INVOCATION_ARGUMENTS.of(invocation);
    Object all =
        arguments instanceof Object[] ? arguments : LibraryField.ALL_ARGUMENTS.of(arguments);
    return all instanceof Object[] array ? array : null;
  }

  private static String keyOf(TestIds ids, Object descriptor) {
    String position = positionOf(descriptor);
    String registered = ids.notes.get(position);
    Object parent = parentOf(descriptor);
    if (registered != null || parent == null || !position.contains(":#")) {
      return registered == null ? position : registered;
    }
    return keyOf(ids, parent) + position.substring(positionOf(parent).length());
  }

  /** Returns a descriptor's unique id without the suites around it; empty for another engine. */
  private static String positionOf(Object descriptor) {
    String id = Reflective.get(descriptor, "getUniqueId").toString();
    return id.contains(JUPITER) ? id.substring(id.lastIndexOf(JUPITER)) : "";
  }

  public static @Nullable Object parentOf(Object descriptor) {
    return Reflective.orNull(Reflective.call(descriptor, "getParent"));
  }

  /** Returns true if a descriptor of the JUnit Platform is, or contains, one of some tests. */
  static boolean leadsTo(TestIds ids, Object descriptor, List<TestPath> tests) {
    String position = positionOf(descriptor) + "/";
    String key = keyOf(ids, descriptor) + "/";
    return position.length() > 1
        && tests.stream()
            .map(test -> test.path() + "/")
            .anyMatch(path -> path.startsWith(key) || path.startsWith(position));
  }

  /**
   * Returns the id of a Jupiter descriptor that is a test method, an invocation or a dynamic test.
   */
  public static TestId of(TestIds ids, Object descriptor) {
    Object method = methodDescriptor(descriptor);
    String position = positionOf(descriptor);
    StringBuilder name = new StringBuilder();
    name.append(((Class<?>) Reflective.get(method, "getTestClass")).getName()).append('#');
    name.append(((Method) Reflective.get(method, "getTestMethod")).getName());
    name.append(position.substring(positionOf(method).length()).replaceAll("/\\[[a-z-]+:#", "["));
    String classSegment = position.split("/", -1)[1];
    String className =
        classSegment.substring(classSegment.indexOf(':') + 1, classSegment.length() - 1);
    return new TestId(
        Framework.JUPITER.name(), className, name.toString(), keyOf(ids, descriptor), position);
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
}
