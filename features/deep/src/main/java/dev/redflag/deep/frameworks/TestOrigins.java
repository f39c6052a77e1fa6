package dev.redflag.deep.frameworks;

import dev.redflag.agent.mode.frameworks.adapter.Framework;
import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.mode.frameworks.adapter.TestFeatures;
import dev.redflag.agent.mode.frameworks.junit4.Junit4Node;
import dev.redflag.agent.mode.frameworks.platform.JupiterIds;
import dev.redflag.agent.mode.frameworks.platform.PlatformNode;
import dev.redflag.agent.mode.frameworks.testng.TestNgInvocation;
import dev.redflag.agent.mode.frameworks.testng.TestNgNode;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestNode;
import dev.redflag.agent.tests.TestTracker;
import dev.redflag.instrument.tests.InterceptionPoint;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports for each test the outermost class through which its framework has reached it. */
public final class TestOrigins implements FrameworkAdapter.Factory {
  /**
   * How a test was reached.
   *
   * @param engine the engine of the JUnit Platform, or a dash
   * @param container the outermost class or suite, or else the unique id of the outermost container
   * @param maySkip whether the agent can make the runner leave this test out
   */
  public record Origin(Framework framework, String engine, String container, boolean maySkip) {}

  /** Receives the origins, with the detector's hooks off. */
  public interface Listener {
    /** Reports that a test is about to start. */
    void onTest(String name, Origin origin, TestNode node);

    /** Reports a class that sets up the tests of other classes too. */
    void onSuiteSetUp(String className);
  }

  private final Listener listener;

  /** By test, the outermost class of JUnit 4, which may be a suite with a set-up of its own. */
  private final Map<String, String> suites = new ConcurrentHashMap<>();

  public TestOrigins(Listener listener) {
    this.listener = listener;
  }

  @Override
  public FrameworkAdapter create(Framework framework, TestFeatures features) {
    return event -> intercept(event, features);
  }

  private @Nullable Object intercept(FrameworkAdapter.Event event, TestFeatures features) {
    if (event.point() == InterceptionPoint.PLATFORM_STARTED) {
      TestTracker.unobserved(t -> notePlatform(event.value()));
    } else if (event.point() == InterceptionPoint.TESTNG_SWITCHED && event.passed() != null) {
      TestTracker.unobserved(t -> noteTestNg(event.value(), features.onPlatform));
    } else if (!features.onPlatform && event.passed() != null) {
      switch (event.point()) {
        case JUNIT4_CLASS -> TestTracker.unobserved(t -> noteRunner(event.receiver()));
        case JUNIT4_STARTED -> TestTracker.unobserved(t -> noteJunit4(event.value()));

        default -> {}
      }
    }
    return event.passed();
  }

  private boolean notePlatform(Object descriptor) throws ReflectiveOperationException {
    PlatformNode node = new PlatformNode(descriptor);
    String name = PlatformNode.nameOf(descriptor);
    if (name == null || !node.isTest()) {
      return false;
    }
    List<Object> path = Stream.iterate(descriptor, Objects::nonNull, JupiterIds::parentOf).toList();
    String engine = PlatformNode.engineOf(path.get(path.size() - 1));
    return add(
        name, Framework.JUPITER, engine, PlatformNode.selectorOf(path.get(path.size() - 2)), node);
  }

  private boolean noteRunner(Object runner) {
    String name = Junit4Node.nameOf(Reflective.get(runner, "getDescription"));
    try {
      Class.forName(name, false, Thread.currentThread().getContextClassLoader());
    } catch (ClassNotFoundException | LinkageError e) {
      return false; // A launcher has wrapped the classes, or the runner stands for some arguments.
    }
    Junit4Node.testsOf(runner).forEach(test -> suites.putIfAbsent(Junit4Node.nameOf(test), name));
    return true;
  }

  private boolean noteJunit4(Object description) {
    String name = Junit4Node.nameOf(description);
    return add(
        name,
        Framework.JUNIT4,
        "-",
        suites.getOrDefault(name, TestId.classOf(name)),
        new Junit4Node(description));
  }

  private boolean noteTestNg(Object result, boolean isOnPlatform)
      throws ReflectiveOperationException {
    String name = TestNgNode.nameOf(result);
    if (name == null || TestNgInvocation.isDryRun()) {
      return false;
    } else if (TestNgNode.isOfTest(result)) {
      return !isOnPlatform
          && add(name, Framework.TESTNG, "-", TestId.classOf(name), new TestNgNode(result));
    }
    Method method = TestNgNode.javaMethodOf(TestNgNode.methodOf(result));
    if (method != null && TestNgNode.hasAnnotation(method, "(Before|After)(Suite|Test|Groups)")) {
      listener.onSuiteSetUp(TestId.classOf(name));
    }
    return false;
  }

  private boolean add(
      String name, Framework framework, String engine, String container, TestNode node) {
    boolean maySkip =
        StackWalker.getInstance().walk(frames -> frames.anyMatch(TestOrigins::maySkip));
    listener.onTest(name, new Origin(framework, engine, container, maySkip), node);
    return true;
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
