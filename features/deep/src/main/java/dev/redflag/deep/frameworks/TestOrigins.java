package dev.redflag.deep.frameworks;

import dev.redflag.agent.context.CallStack;
import dev.redflag.agent.mode.frameworks.adapter.BuildListeners;
import dev.redflag.agent.mode.frameworks.adapter.Framework;
import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.mode.frameworks.adapter.TestFeatures;
import dev.redflag.agent.mode.frameworks.junit4.Junit4Node;
import dev.redflag.agent.mode.frameworks.platform.JupiterIds;
import dev.redflag.agent.mode.frameworks.platform.PlatformNode;
import dev.redflag.agent.mode.frameworks.testng.TestNgContext;
import dev.redflag.agent.mode.frameworks.testng.TestNgInvocation;
import dev.redflag.agent.mode.frameworks.testng.TestNgNode;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestTracker;
import dev.redflag.text.TestNames;
import java.lang.ref.WeakReference;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports what the framework runs, with which settings, and through which class it gets there. */
public final class TestOrigins implements FrameworkAdapter.Factory {
  /** The engines of the JUnit Platform whose tests twins and exploration can run themselves. */
  private static final Set<String> KNOWN_ENGINES =
      Set.of("junit-jupiter", "junit-vintage", "testng");

  /** What limits the repetition of a test. */
  public enum Limit {
    /** The agent cannot make the runner leave this test out. */
    UNSKIPPABLE,
    /** No launcher can run this test without others that the build may have excluded. */
    UNSELECTABLE,
    /** Only its engine can run the test, so twins and exploration do not apply to it. */
    OTHER_ENGINE
  }

  /**
   * How a test was reached.
   *
   * @param engine the outermost engine of the JUnit Platform, or a dash
   * @param container the outermost class or suite, or else the unique id of the outermost container
   * @param parameters the framework's settings
   * @param prerequisites the tests on which it declares a dependency
   */
  public record Origin(
      Framework framework,
      String engine,
      String container,
      Map<String, String> parameters,
      Set<Limit> limits,
      List<String> prerequisites) {}

  /** Receives the origins, with the detector's hooks off. */
  public interface Listener {
    /** Reports that a test is about to start. */
    void onTest(String name, Origin origin);

    /** Reports the id of a test, a container or a set-up method that runs with these settings. */
    void onSelected(String id, Map<String, String> parameters);

    /**
     * Reports a class that sets up the tests of other classes too.
     *
     * @param id that of its method if that also serves tests with other settings, and else empty
     * @param isBefore false if the method only tears them down
     */
    void onSuiteSetUp(
        String className, String id, Map<String, String> parameters, boolean isBefore);
  }

  /** What is the same for all methods of a {@code <test>} element of TestNG. */
  private record TestNgSettings(
      WeakReference<Object> xml, Map<String, String> parameters, List<String> factories) {}

  private final Listener listener;

  /** By test, the outermost class of JUnit 4, which may be a suite with a set-up of its own. */
  private final Map<String, String> suites = new ConcurrentHashMap<>();

  /** By running engine, the settings of its launcher. A test may start another launcher. */
  private final Map<Object, Map<String, String>> launchers =
      Collections.synchronizedMap(new IdentityHashMap<>());

  /** The ids of the tests that an engine has created while it ran. */
  private final Set<String> dynamic = ConcurrentHashMap.newKeySet();

  private volatile @Nullable TestNgSettings latest;

  /** Whether the build filters tests by name. Kotest applies that to the tests that it creates. */
  private volatile boolean hasFilter;

  public TestOrigins(Listener listener) {
    this.listener = listener;
  }

  @Override
  public FrameworkAdapter create(Framework framework, TestFeatures features) {
    return event -> intercept(event, features);
  }

  private @Nullable Object intercept(FrameworkAdapter.Event event, TestFeatures features) {
    if (event.passed() == null) {
      return null;
    }
    switch (event.point()) {
      case PLATFORM_FILTERS -> TestTracker.unobserved(t -> noteFilters((List<?>) event.value()));
      case PLATFORM_REGISTERED ->
          TestTracker.unobserved(t -> dynamic.add(PlatformNode.idOf(event.value())));
      case PLATFORM_STARTED ->
          TestTracker.unobserved(t -> notePlatform(event.value(), event.receiver()));
      case PLATFORM_FINISHED -> TestTracker.unobserved(t -> launchers.remove(event.argument(0)));
      case TESTNG_SWITCHED ->
          TestTracker.unobserved(t -> noteTestNg(event.value(), features.onPlatform));
      case JUNIT4_CLASS ->
          TestTracker.unobserved(t -> !features.onPlatform && noteRunner(event.receiver()));
      case JUNIT4_STARTED ->
          TestTracker.unobserved(t -> !features.onPlatform && noteJunit4(event.value()));
      default -> {}
    }
    return event.passed();
  }

  private boolean noteFilters(List<?> filters) {
    if (filters.stream().anyMatch(each -> !each.getClass().getName().contains("TagFilter"))) {
      hasFilter = true;
    }
    return true;
  }

  private boolean notePlatform(Object descriptor, Object adapter)
      throws ReflectiveOperationException {
    List<Object> path = Stream.iterate(descriptor, Objects::nonNull, JupiterIds::parentOf).toList();
    Object root = path.get(path.size() - 1);
    Map<String, String> known =
        launchers.computeIfAbsent(root, key -> PlatformNode.parametersOfLauncher(adapter));
    Map<String, String> parameters = Objects.requireNonNullElse(known, Map.of());
    String id = PlatformNode.idOf(descriptor);
    listener.onSelected(id, parameters);
    // A filter sees the tests of a parameterized class before they have an invocation.
    listener.onSelected(id.replaceAll("/\\[class-template-invocation:#\\d+]", ""), parameters);
    String name = PlatformNode.nameOf(descriptor);
    if (name == null || !new PlatformNode(descriptor).isTest()) {
      return false;
    }
    Set<Limit> limits = limitsOfRunner();
    if (!KNOWN_ENGINES.contains(PlatformNode.engineOf(descriptor))) {
      limits.add(Limit.OTHER_ENGINE);
      // No filter sees such a test, and the agent cannot skip the others that its engine creates.
      if (known == null
          || (hasFilter && limits.contains(Limit.UNSKIPPABLE) && dynamic.contains(id))) {
        limits.add(Limit.UNSELECTABLE);
      }
    }
    String container = PlatformNode.selectorOf(path.get(path.size() - 2));
    listener.onTest(
        name,
        new Origin(
            Framework.JUPITER,
            PlatformNode.engineOf(root),
            container,
            parameters,
            limits,
            new PlatformNode(descriptor).prerequisites()));
    return true;
  }

  private boolean noteRunner(Object runner) {
    List<Object> tests = Junit4Node.testsOf(runner);
    // The build's filter has been applied, and some runners start their tests under other names.
    tests.forEach(this::select);
    String name = Junit4Node.nameOf(Reflective.get(runner, "getDescription"));
    if (load(name) == null) {
      return false; // A launcher has wrapped the classes, or the runner stands for some arguments.
    }
    tests.forEach(test -> suites.putIfAbsent(Junit4Node.nameOf(test), name));
    return true;
  }

  private boolean noteJunit4(Object description) {
    String name = Junit4Node.nameOf(description);
    select(description);
    String container = suites.getOrDefault(name, TestId.classOf(name));
    listener.onSelected(
        container, BuildListeners.parameters()); // A runner may announce no test before it runs.
    listener.onTest(
        name,
        new Origin(
            Framework.JUNIT4,
            "-",
            container,
            BuildListeners.parameters(),
            limitsOfRunner(),
            List.of()));
    return true;
  }

  /** A runner that has several tests per method may show only that method to a filter. */
  private void select(Object description) {
    listener.onSelected(
        String.valueOf(Reflective.call(description, "getDisplayName")),
        BuildListeners.parameters());
    String[] test = TestNames.methodOf(Junit4Node.nameOf(description)).split("#", 2);
    if (test.length == 2 && load(test[0]) != null) {
      listener.onSelected(test[1] + '(' + test[0] + ')', BuildListeners.parameters());
    }
  }

  private static @Nullable Class<?> load(String name) {
    try {
      return Class.forName(name, false, Thread.currentThread().getContextClassLoader());
    } catch (ClassNotFoundException | LinkageError e) {
      return null;
    }
  }

  private boolean noteTestNg(Object result, boolean isOnPlatform)
      throws ReflectiveOperationException {
    String name = TestNgNode.nameOf(result);
    Method method = name == null ? null : TestNgNode.javaMethodOf(TestNgNode.methodOf(result));
    if (name == null || method == null || TestNgInvocation.isDryRun()) {
      return false;
    }
    boolean isShared = TestNgNode.hasAnnotation(method, TestNgContext.SHARED_SET_UP);
    boolean isBefore = TestNgNode.hasAnnotation(method, "Before\\w+");
    String className = TestId.classOf(name);
    if (isOnPlatform) {
      if (isShared) {
        listener.onSuiteSetUp(className, "", Map.of(), isBefore);
      }
      return false;
    }
    TestNgContext context = TestNgContext.of(result);
    TestNgSettings settings = settingsOf(context);
    String id = TestNgContext.idOf(TestNgNode.classOf(TestNgNode.methodOf(result)), method);
    listener.onSelected(id, settings.parameters);
    if (isShared) {
      listener.onSuiteSetUp(
          className,
          TestNgNode.hasAnnotation(method, "(Before|After)Suite") ? id : "",
          settings.parameters,
          isBefore);
    } else if (TestNgNode.isOfTest(result)) {
      Set<Limit> limits = limitsOfRunner();
      String container = className;
      if (!settings.factories.isEmpty() && context.mayComeFromFactory(result)) {
        // TestNG does not say which of several factories has created an instance.
        if (settings.factories.size() == 1) {
          container = settings.factories.get(0);
        } else if (!settings.factories.contains(className)) {
          limits.add(Limit.UNSELECTABLE);
        }
      }
      listener.onTest(
          name,
          new Origin(
              Framework.TESTNG,
              "-",
              container,
              settings.parameters,
              limits,
              new TestNgNode(result).prerequisites()));
    }
    return true;
  }

  private TestNgSettings settingsOf(TestNgContext context) {
    TestNgSettings known = latest;
    if (known == null || !known.xml.refersTo(context.xml())) {
      known =
          new TestNgSettings(
              new WeakReference<>(context.xml()), context.parameters(), context.factories());
      latest = known;
    }
    return known;
  }

  private static Set<Limit> limitsOfRunner() {
    return CallStack.contains(TestOrigins::maySkip)
        ? EnumSet.noneOf(Limit.class)
        : EnumSet.of(Limit.UNSKIPPABLE);
  }

  /** Returns true for a frame of a runner that asks the agent before each test. */
  private static boolean maySkip(StackWalker.StackFrame frame) {
    String type = frame.getClassName();
    return type.endsWith(".NodeTestTask")
        || type.startsWith("org.testng.")
        || type.equals("junit.framework.TestSuite")
        || (frame.getMethodName().equals("runChild") && !type.equals("org.junit.runners.Suite"));
  }
}
