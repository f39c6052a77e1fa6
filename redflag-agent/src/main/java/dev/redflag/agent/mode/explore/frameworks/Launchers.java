package dev.redflag.agent.mode.explore.frameworks;

import dev.redflag.agent.tests.Reflective;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs a test class in a worker JVM, with the framework that is on its class path. */
public final class Launchers {
  private static final String PLATFORM = "org.junit.platform.";

  /** Returns the first failure that the framework has reported so far. */
  private Supplier<@Nullable Throwable> failure = () -> null;

  /** Runs the class of a test, with the parameters that its framework has in the test JVM. */
  public void runClassOf(TestId test, Map<String, String> parameters)
      throws ReflectiveOperationException {
    Class<?> type = load(test.className());
    switch (test.framework()) {
      case JUPITER -> runJupiter(type, parameters);
      case JUNIT4 -> {
        Object result =
            Reflective.get(
                create("org.junit.runner.JUnitCore"), "run", (Object) new Class<?>[] {type});
        failure = () -> firstOf(result);
      }
      case TESTNG -> runTestNg(type, parameters);
    }
  }

  /** Returns the first failure that the framework has reported, if there is one. */
  public @Nullable Throwable firstFailure() {
    return failure.get();
  }

  /** Returns a listener that does nothing, unless the given one is TestNG's own. */
  static Object muted(Object listener, Class<?> type) {
    return listener.getClass().getName().startsWith("org.testng.")
        ? listener
        : Proxy.newProxyInstance(
            type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> null);
  }

  /** Wraps a JUnit 4 statement in an empty tear-down, at which a worker can stop. */
  public static Object guarded(Object statement) {
    try {
      return load("org.junit.internal.runners.statements.RunAfters")
          .getConstructors()[0]
          .newInstance(statement, List.of(), null);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of JUnit 4 is not supported", e);
    }
  }

  private void runJupiter(Class<?> type, Map<String, String> parameters)
      throws ReflectiveOperationException {
    Object selector =
        load(PLATFORM + "engine.discovery.DiscoverySelectors")
            .getMethod("selectClass", Class.class)
            .invoke(null, type);
    Object engines =
        load(PLATFORM + "launcher.EngineFilter")
            .getMethod("includeEngines", List.class)
            .invoke(null, List.of("junit-jupiter"));
    Object builder =
        load(PLATFORM + "launcher.core.LauncherDiscoveryRequestBuilder")
            .getMethod("request")
            .invoke(null);
    Reflective.call(builder, "selectors", List.of(selector));
    Reflective.call(builder, "filters", arrayOf(PLATFORM + "engine.Filter", engines));
    Reflective.call(builder, "configurationParameters", parameters);
    Reflective.call(
        builder, "configurationParameter", "junit.jupiter.execution.parallel.enabled", "false");
    Object summary = create(PLATFORM + "launcher.listeners.SummaryGeneratingListener");
    failure =
        () ->
            Reflective.call(summary, "getSummary") == null
                ? null
                : firstOf(Reflective.get(summary, "getSummary"));
    Object launcher = launcherWithoutListeners();
    Class<?> request = load(PLATFORM + "launcher.LauncherDiscoveryRequest");
    Object listeners = arrayOf(PLATFORM + "launcher.TestExecutionListener", summary);
    load(PLATFORM + "launcher.Launcher")
        .getMethod("execute", request, listeners.getClass())
        .invoke(launcher, Reflective.get(builder, "build"), listeners);
  }

  /** Session listeners stay, because they set up what tests need. */
  private static Object launcherWithoutListeners() throws ReflectiveOperationException {
    Class<?> config = load(PLATFORM + "launcher.core.LauncherConfig");
    Object builder = config.getMethod("builder").invoke(null);
    for (String kind : List.of("TestExecution", "LauncherDiscovery")) {
      String option = "enable" + kind + "ListenerAutoRegistration";
      if (Reflective.declared(builder.getClass(), option, 1) != null) {
        Reflective.call(builder, option, false);
      }
    }
    return load(PLATFORM + "launcher.core.LauncherFactory")
        .getMethod("create", config)
        .invoke(null, Reflective.get(builder, "build"));
  }

  private static @Nullable Throwable firstOf(Object summary) {
    List<?> failures = (List<?>) Reflective.get(summary, "getFailures");
    return failures.isEmpty() ? null : (Throwable) Reflective.call(failures.get(0), "getException");
  }

  private void runTestNg(Class<?> type, Map<String, String> parameters)
      throws ReflectiveOperationException {
    Object testNg = load("org.testng.TestNG").getConstructor(boolean.class).newInstance(false);
    Object results = create("org.testng.TestListenerAdapter");
    failure =
        () -> {
          List<?> failures = (List<?>) Reflective.get(results, "getConfigurationFailures");
          return failures.isEmpty()
              ? null
              : (Throwable) Reflective.call(failures.get(0), "getThrowable");
        };
    Object suite = create("org.testng.xml.XmlSuite");
    Object test =
        load("org.testng.xml.XmlTest").getConstructor(suite.getClass()).newInstance(suite);
    Object xmlClass = load("org.testng.xml.XmlClass").getConstructor(Class.class).newInstance(type);
    Reflective.call(suite, "setParameters", new HashMap<>(parameters));
    Reflective.call(test, "setXmlClasses", new ArrayList<>(List.of(xmlClass)));
    Reflective.call(testNg, "setXmlSuites", new ArrayList<>(List.of(suite)));
    Method addListener = listenerMethodOf(testNg.getClass());
    addListener.invoke(testNg, results);
    addListener.invoke(testNg, softDependencies());
    Reflective.call(testNg, "run");
  }

  private static Method listenerMethodOf(Class<?> testNg) throws ReflectiveOperationException {
    try {
      return testNg.getMethod("addListener", load("org.testng.ITestNGListener"));
    } catch (NoSuchMethodException e) {
      return testNg.getMethod("addListener", Object.class); // early versions of TestNG 6
    }
  }

  /**
   * Returns a transformer with which a test also runs if this JVM leaves out one that it depends
   * on.
   */
  private static Object softDependencies() throws ClassNotFoundException {
    Class<?> transformer = load("org.testng.IAnnotationTransformer");
    Class<?> testAnnotation = load("org.testng.annotations.ITestAnnotation");
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("transform") && testAnnotation.isInstance(arguments[0])) {
            Reflective.call(arguments[0], "setAlwaysRun", true);
            Reflective.call(arguments[0], "setIgnoreMissingDependencies", true);
          }
          return switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> 0;
            case "isEnabled" -> true;
            default -> null;
          };
        };
    return Proxy.newProxyInstance(
        transformer.getClassLoader(), new Class<?>[] {transformer}, handler);
  }

  private static Object arrayOf(String type, Object element) throws ClassNotFoundException {
    Object array = Array.newInstance(load(type), 1);
    Array.set(array, 0, element);
    return array;
  }

  private static Object create(String name) throws ReflectiveOperationException {
    return load(name).getConstructor().newInstance();
  }

  private static Class<?> load(String name) throws ClassNotFoundException {
    return Class.forName(name, false, ClassLoader.getSystemClassLoader());
  }
}
