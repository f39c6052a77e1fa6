package dev.redflag.repeat.launch;

import dev.redflag.agent.mode.frameworks.adapter.BuildListeners;
import dev.redflag.agent.tests.Reflective;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs classes with TestNG. */
final class TestNgLauncher implements TestLauncher {

  private static final String TRANSFORMER = "org.testng.IAnnotationTransformer";

  private @Nullable Object listener;

  @Override
  public @Nullable Throwable firstFailure() {
    List<?> failures =
        listener == null
            ? List.of()
            : (List<?>) Reflective.get(listener, "getConfigurationFailures");
    return failures.isEmpty() ? null : (Throwable) Reflective.call(failures.get(0), "getThrowable");
  }

  @Override
  public void run(TestSelection tests) throws ReflectiveOperationException {
    Object testNg =
        Reflective.load("org.testng.TestNG").getConstructor(boolean.class).newInstance(false);
    Object results = Reflective.create("org.testng.TestListenerAdapter");
    listener = results;
    Reflective.call(testNg, "setXmlSuites", new ArrayList<>(List.of(TestNgSuite.of(tests))));
    Method addListener = listenerMethodOf(testNg.getClass());
    addListener.invoke(testNg, results);
    boolean hasTransformer = false;
    for (String name : BuildListeners.namesIn(tests.parameters())) {
      Object ofBuild = Reflective.create(name);
      hasTransformer |= Reflective.load(TRANSFORMER).isInstance(ofBuild);
      addListener.invoke(testNg, ofBuild);
    }
    if (!hasTransformer) { // TestNG has room for only one.
      addListener.invoke(testNg, softDependencies());
    }
    Reflective.call(testNg, "run");
  }

  private static Method listenerMethodOf(Class<?> testNg) throws ReflectiveOperationException {
    try {
      return testNg.getMethod("addListener", Reflective.load("org.testng.ITestNGListener"));
    } catch (NoSuchMethodException e) {
      return testNg.getMethod("addListener", Object.class); // early versions of TestNG 6
    }
  }

  /**
   * Returns a transformer with which a test also runs if this JVM leaves out one that it depends
   * on.
   */
  private static Object softDependencies() throws ClassNotFoundException {
    Class<?> transformer = Reflective.load(TRANSFORMER);
    Class<?> testAnnotation = Reflective.load("org.testng.annotations.ITestAnnotation");
    return Callbacks.implement(
        transformer,
        "transform",
        annotation -> {
          if (testAnnotation.isInstance(annotation)) {
            Reflective.call(annotation, "setAlwaysRun", true);
            Reflective.call(annotation, "setIgnoreMissingDependencies", true);
          }
          return null;
        });
  }
}
