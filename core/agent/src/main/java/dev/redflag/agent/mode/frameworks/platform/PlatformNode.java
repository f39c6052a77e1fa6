package dev.redflag.agent.mode.frameworks.platform;

import static dev.redflag.agent.tests.Reflective.callAs;
import static dev.redflag.agent.tests.Reflective.orNull;

import dev.redflag.agent.mode.frameworks.junit4.Junit4Node;
import dev.redflag.agent.mode.frameworks.testng.TestNgNode;
import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.tests.FoundTest;
import dev.redflag.agent.tests.FoundTest.Mark;
import dev.redflag.agent.tests.Marks;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestAnnotations;
import dev.redflag.agent.tests.TestIds;
import dev.redflag.agent.tests.TestNode;
import dev.redflag.agent.tests.TestTracker;
import dev.redflag.analysis.explore.TestPath;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A {@code TestDescriptor} of any engine. */
public record PlatformNode(Object source) implements TestNode {
  static final String DESCRIPTOR = "org.junit.platform.engine.TestDescriptor";

  static final String METHOD_SOURCE = "org.junit.platform.engine.support.descriptor.MethodSource";

  static final String CLASS_SOURCE = "org.junit.platform.engine.support.descriptor.ClassSource";

  private static final String DEFAULT_ORDER = "junit.jupiter.testmethod.order.default";
  private static final Set<String> ORDERS =
      Set.of("org.junit.jupiter.api.TestMethodOrder", "org.junit.jupiter.api.TestClassOrder");

  /** Returns the name of a descriptor of the JUnit Platform, or null if it is an engine. */
  public static @Nullable String nameOf(Object descriptor) throws ReflectiveOperationException {
    Object parent = orNull(callAs(descriptor, DESCRIPTOR, "getParent"));
    if (parent == null) {
      return null;
    }
    Object source = orNull(callAs(descriptor, DESCRIPTOR, "getSource"));
    if (source != null && source.getClass().getName().equals(METHOD_SOURCE)) {
      return callAs(source, METHOD_SOURCE, "getClassName")
          + "#"
          + callAs(source, METHOD_SOURCE, "getMethodName");
    }
    String shown = String.valueOf(callAs(descriptor, DESCRIPTOR, "getDisplayName"));
    if (source != null && source.getClass().getName().equals(CLASS_SOURCE)) {
      return callAs(source, CLASS_SOURCE, "getClassName")
          + (Boolean.TRUE.equals(callAs(descriptor, DESCRIPTOR, "isTest")) ? "#" + shown : "");
    }
    String ofParent = nameOf(parent);
    return ofParent == null ? shown : ofParent + (ofParent.contains("#") ? " " : "#") + shown;
  }

  static Set<?> childrenOf(Object descriptor) throws ReflectiveOperationException {
    return callAs(descriptor, DESCRIPTOR, "getChildren") instanceof Set<?> children
        ? children
        : Set.of();
  }

  /** Returns the class that a descriptor stands for, or else its unique id. */
  public static String selectorOf(Object descriptor) throws ReflectiveOperationException {
    Object source = orNull(callAs(descriptor, DESCRIPTOR, "getSource"));
    return String.valueOf(
        (source != null && source.getClass().getName().equals(CLASS_SOURCE))
            ? callAs(source, CLASS_SOURCE, "getClassName")
            : callAs(descriptor, DESCRIPTOR, "getUniqueId"));
  }

  public static String idOf(Object descriptor) {
    return Reflective.get(descriptor, "getUniqueId").toString();
  }

  public static String engineOf(Object descriptor) {
    String id = idOf(descriptor);
    int start = id.lastIndexOf("[engine:") + "[engine:".length();
    return id.substring(start, id.indexOf(']', start));
  }

  private String name() {
    return String.valueOf(TestTracker.<String>unobserved(t -> nameOf(source)));
  }

  @Override
  public boolean isTest() {
    return Reflective.get(source, "isTest").equals(true);
  }

  @Override
  public boolean isMethod() {
    return name().contains("#");
  }

  @Override
  public boolean isOutermostClass() {
    Object parent = JupiterIds.parentOf(source);
    return parent != null
        && Reflective.get(parent, "getUniqueId").toString().matches(".*\\[engine:[^]]*]");
  }

  @Override
  public boolean isKnownEarly() {
    return source.getClass().getName().startsWith("org.junit.jupiter.") && isTest();
  }

  @Override
  public boolean leadsTo(List<TestPath> tests, TestIds ids) {
    return JupiterIds.leadsTo(ids, source, tests);
  }

  @Override
  public FoundTest find(TestIds ids) {
    if (isKnownEarly()) {
      Object method = JupiterIds.methodDescriptor(source);
      Class<?> type = (Class<?>) Reflective.get(method, "getTestClass");
      Mark mark = Marks.of(type, (Method) Reflective.get(method, "getTestMethod"));
      return new FoundTest(
          JupiterIds.of(ids, source), this, type, JupiterIds.displayNameOf(source), mark);
    }
    Object origin = orNull(Reflective.call(source, "getSource"));
    if (engineOf(source).equals("junit-vintage")) {
      return new Junit4Node(Reflective.get(source, "getDescription")).find(ids);
    } else if (engineOf(source).equals("testng") && origin != null) {
      String method = (String) Reflective.get(origin, "getMethodName");
      String shown = (String) Reflective.get(source, "getDisplayName");
      FoundTest test =
          new TestNgNode(source)
              .find(ids, (Class<?>) Reflective.get(origin, "getJavaClass"), method, null);
      return new FoundTest(
          test.id(), test.node(), test.type(), shown.equals(method) ? null : shown, test.mark());
    }
    return new FoundTest(Junit4Node.idOf(ids, name()), this, null, null, Mark.NONE);
  }

  @Override
  public @Nullable String whyUnsupported() {
    return isKnownEarly() ? null : "the test engine " + engineOf(source) + " is not supported";
  }

  /** Returns the configuration parameters that are no system properties. */
  @Override
  public Map<String, String> parameters() {
    return valuesOf(configuration());
  }

  /**
   * Returns the configuration parameters of a launcher that are no system properties, or null if
   * this version of the JUnit Platform hides them.
   *
   * @param adapter the launcher's {@code ExecutionListenerAdapter}
   */
  public static @Nullable Map<String, String> parametersOfLauncher(Object adapter) {
    Object plan = LibraryField.LAUNCHER_PLAN.of(adapter);
    if (plan == null) {
      return null;
    }
    // Before version 1.8, only a field of the launcher's own subclass has them.
    return Stream.of(plan, LibraryField.PLAN_DISCOVERY.of(plan))
        .filter(
            each ->
                each != null
                    && Reflective.declared(each.getClass(), "getConfigurationParameters", 0)
                        != null)
        .map(each -> valuesOf(Reflective.callDeclared(each, "getConfigurationParameters")))
        .findFirst()
        .orElse(null);
  }

  private static Map<String, String> valuesOf(@Nullable Object parameters) {
    Map<String, String> found = new HashMap<>();
    if (parameters != null) {
      for (Object key : keysOf(parameters)) {
        if (orNull(Reflective.call(parameters, "get", key)) instanceof String value
            && !key.toString().isEmpty()
            && !value.equals(System.getProperty(key.toString()))) {
          found.put(key.toString(), value);
        }
      }
    }
    return found;
  }

  private @Nullable Object configuration() {
    Object cache =
        isKnownEarly()
            ? LibraryField.DESCRIPTOR_CONFIGURATION.of(JupiterIds.methodDescriptor(source))
            : null;
    return LibraryField.CONFIGURATION_PARAMETERS.of(LibraryField.CACHED_CONFIGURATION.of(cache));
  }

  /** Before version 1.9, the JUnit Platform cannot list its parameters. */
  private static Collection<?> keysOf(Object parameters) {
    if (Reflective.declared(parameters.getClass(), "keySet", 0) != null) {
      return (Collection<?>) Reflective.get(parameters, "keySet");
    }
    Object explicit = LibraryField.EXPLICIT_PARAMETERS.of(parameters);
    if (LibraryField.PARAMETER_PROVIDERS.of(parameters) instanceof List<?> all && !all.isEmpty()) {
      explicit = LibraryField.PROVIDED_PARAMETERS.of(all.get(0));
    }
    return explicit instanceof Map<?, ?> map ? map.keySet() : Set.of();
  }

  @Override
  public List<String> prerequisites() {
    if (!isKnownEarly()) {
      return engineOf(source).equals("testng") ? new TestNgNode(source).prerequisites() : List.of();
    }
    Object method = JupiterIds.methodDescriptor(source);
    return JupiterOrder.before(
        (Class<?>) Reflective.get(method, "getTestClass"),
        (Method) Reflective.get(method, "getTestMethod"));
  }

  @Override
  public boolean isOrdered(Class<?> type) {
    Object order = TestAnnotations.nearest(ORDERS, type, null);
    Object parameters = configuration();
    if (order == null && parameters != null) {
      order = orNull(Reflective.call(parameters, "get", DEFAULT_ORDER));
    }
    return order != null && !order.toString().matches(".*Orderer[$.]Random.*");
  }

  @Override
  public String classTearDown() {
    return "org.junit.jupiter.api.AfterAll";
  }
}
