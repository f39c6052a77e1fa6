package dev.redflag.launch;

import dev.redflag.agent.tests.Reflective;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs classes with TestNG. */
final class TestNgLauncher implements TestLauncher {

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
  public void run(List<String> classes, Map<String, String> parameters)
      throws ReflectiveOperationException {
    Object testNg =
        Reflective.load("org.testng.TestNG").getConstructor(boolean.class).newInstance(false);
    Object results = Reflective.create("org.testng.TestListenerAdapter");
    listener = results;
    Object suite = Reflective.create("org.testng.xml.XmlSuite");
    Object test =
        Reflective.load("org.testng.xml.XmlTest")
            .getConstructor(suite.getClass())
            .newInstance(suite);
    List<Object> xmlClasses = new ArrayList<>();
    for (String name : classes) {
      xmlClasses.add(
          Reflective.load("org.testng.xml.XmlClass")
              .getConstructor(Class.class)
              .newInstance(Reflective.load(name)));
    }
    Reflective.call(suite, "setParameters", new HashMap<>(parameters));
    Reflective.call(test, "setXmlClasses", xmlClasses);
    Reflective.call(testNg, "setXmlSuites", new ArrayList<>(List.of(suite)));
    Method addListener = listenerMethodOf(testNg.getClass());
    addListener.invoke(testNg, results);
    addListener.invoke(testNg, softDependencies());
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
    Class<?> transformer = Reflective.load("org.testng.IAnnotationTransformer");
    Class<?> testAnnotation = Reflective.load("org.testng.annotations.ITestAnnotation");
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
}
