package dev.redflag.agent.mode.explore.frameworks;

import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestAnnotations;
import java.lang.annotation.Annotation;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the settings under which a framework runs a test in the test JVM. */
public final class TestSettings {
  private static final String DEFAULT_ORDER = "junit.jupiter.testmethod.order.default";
  private static final Set<String> ORDERS =
      Set.of(
          "org.junit.jupiter.api.TestMethodOrder",
          "org.junit.jupiter.api.TestClassOrder",
          "org.junit.FixMethodOrder",
          "org.junit.runner.OrderWith");

  private TestSettings() {}

  /**
   * Returns Jupiter's configuration parameters that are no system properties, or TestNG's
   * parameters.
   */
  public static Map<String, String> parametersOf(FoundTest test) {
    Map<String, String> found = new HashMap<>();
    Object parameters = jupiterParameters(test);
    if (parameters != null) {
      for (Object key : keysOf(parameters)) {
        if (Reflective.orNull(Reflective.call(parameters, "get", key)) instanceof String value
            && !key.toString().isEmpty()
            && !value.equals(System.getProperty(key.toString()))) {
          found.put(key.toString(), value);
        }
      }
    } else if (Reflective.declared(test.source().getClass(), "getTestContext", 0) != null) {
      // Reflection on the test's context would need Guice, which is optional.
      Object xml = Reflective.get(Reflective.get(test.source(), "getTestClass"), "getXmlTest");
      ((Map<?, ?>) Reflective.get(xml, "getAllParameters"))
          .forEach((key, value) -> found.put(String.valueOf(key), String.valueOf(value)));
    }
    return found;
  }

  private static @Nullable Object jupiterParameters(FoundTest test) {
    if (test.id().framework() != TestId.Framework.JUPITER) {
      return null;
    }
    Object cache = Reflective.field(TestIds.methodDescriptor(test.source()), "configuration");
    Object configuration = cache == null ? null : Reflective.field(cache, "delegate");
    return configuration == null
        ? null
        : Reflective.field(configuration, "configurationParameters");
  }

  /** Before version 1.9, the JUnit Platform cannot list its parameters. */
  private static Collection<?> keysOf(Object parameters) {
    if (Reflective.declared(parameters.getClass(), "keySet", 0) != null) {
      return (Collection<?>) Reflective.get(parameters, "keySet");
    }
    Object explicit = Reflective.field(parameters, "explicitConfigParams");
    if (Reflective.field(parameters, "providers") instanceof List<?> all && !all.isEmpty()) {
      explicit = Reflective.field(all.get(0), "val$configParams");
    }
    return explicit instanceof Map<?, ?> map ? map.keySet() : Set.of();
  }

  /**
   * Returns true if a test's class declares an order, so that its tests may need the earlier ones.
   */
  public static boolean isOrdered(FoundTest test) {
    Class<?> type = test.type();
    if (type == null) {
      return false;
    } else if (test.id().framework() == TestId.Framework.TESTNG) {
      return Stream.of(type.getMethods())
          .flatMap(method -> Stream.of(method.getAnnotations()))
          .anyMatch(TestSettings::ordersTestNg);
    }
    Object order = TestAnnotations.nearest(ORDERS, type, null);
    Object parameters = jupiterParameters(test);
    if (order == null && parameters != null) {
      order = Reflective.orNull(Reflective.call(parameters, "get", DEFAULT_ORDER));
    }
    return order != null && !order.toString().matches(".*Orderer[$.]Random.*");
  }

  private static boolean ordersTestNg(Annotation test) {
    return test.annotationType().getName().equals("org.testng.annotations.Test")
        && (!Reflective.get(test, "priority").equals(0)
            || ((Object[]) Reflective.get(test, "dependsOnMethods")).length > 0
            || ((Object[]) Reflective.get(test, "dependsOnGroups")).length > 0);
  }
}
