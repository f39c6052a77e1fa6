package dev.redflag.agent.mode.explore.frameworks;

import java.lang.reflect.Array;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs a test class in a worker JVM, with the framework that is on its class path. */
public final class Launchers {
  private static final String PLATFORM = "org.junit.platform.";

  private Launchers() {}

  /** Runs the class of a test, and returns the first failure that the framework reports. */
  public static @Nullable Throwable runClassOf(TestId test) throws ReflectiveOperationException {
    Class<?> type = load(test.className());
    return switch (test.framework()) {
      case JUPITER -> runJupiter(type);
      case JUNIT4 ->
          firstOf(
              Reflective.get(
                  create("org.junit.runner.JUnitCore"), "run", (Object) new Class<?>[] {type}));
      case TESTNG -> runTestNg(type);
    };
  }

  private static @Nullable Throwable runJupiter(Class<?> type) throws ReflectiveOperationException {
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
    Reflective.call(
        builder, "configurationParameter", "junit.jupiter.execution.parallel.enabled", "false");
    Object summary = create(PLATFORM + "launcher.listeners.SummaryGeneratingListener");
    Object launcher =
        load(PLATFORM + "launcher.core.LauncherFactory").getMethod("create").invoke(null);
    Class<?> request = load(PLATFORM + "launcher.LauncherDiscoveryRequest");
    Object listeners = arrayOf(PLATFORM + "launcher.TestExecutionListener", summary);
    load(PLATFORM + "launcher.Launcher")
        .getMethod("execute", request, listeners.getClass())
        .invoke(launcher, Reflective.get(builder, "build"), listeners);
    return firstOf(Reflective.get(summary, "getSummary"));
  }

  private static @Nullable Throwable firstOf(Object summary) {
    List<?> failures = (List<?>) Reflective.get(summary, "getFailures");
    return failures.isEmpty() ? null : (Throwable) Reflective.call(failures.get(0), "getException");
  }

  private static @Nullable Throwable runTestNg(Class<?> type) throws ReflectiveOperationException {
    Object testNg = load("org.testng.TestNG").getConstructor(boolean.class).newInstance(false);
    Object results = create("org.testng.TestListenerAdapter");
    Reflective.call(testNg, "setTestClasses", (Object) new Class<?>[] {type});
    testNg
        .getClass()
        .getMethod("addListener", load("org.testng.ITestNGListener"))
        .invoke(testNg, results);
    Reflective.call(testNg, "run");
    List<?> failures = (List<?>) Reflective.get(results, "getConfigurationFailures");
    return failures.isEmpty() ? null : (Throwable) Reflective.call(failures.get(0), "getThrowable");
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
