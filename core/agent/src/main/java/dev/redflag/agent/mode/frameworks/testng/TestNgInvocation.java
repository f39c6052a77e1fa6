package dev.redflag.agent.mode.frameworks.testng;

import dev.redflag.agent.tests.Reflective;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The test that TestNG's invoker is about to run.
 *
 * @param method its {@code ITestNGMethod}
 * @param values the array of its arguments
 * @param index that of their row in a data provider, or -1
 */
public record TestNgInvocation(Object method, @Nullable Object values, int index) {
  /**
   * Decodes the arguments of {@code invokeMethod}. TestNG 7 bundles them in one object, and early
   * versions of TestNG 6 pass the index of the instance before the method.
   */
  public static TestNgInvocation of(@Nullable Object[] arguments) {
    Object first = Objects.requireNonNull(arguments[0]);
    int method = arguments[1] instanceof Integer ? 2 : 1;
    return first.getClass().getName().endsWith(".TestMethodArguments")
        ? new TestNgInvocation(
            Reflective.get(first, "getTestMethod"),
            Reflective.call(first, "getParameterValues"),
            (Integer) Reflective.get(first, "getParametersIndex"))
        : new TestNgInvocation(
            Objects.requireNonNull(arguments[method]),
            arguments[method + 1],
            arguments[method + 2] instanceof Integer row ? row : -1);
  }

  /**
   * Returns true while TestNG goes through its tests without running them. Its engine for the JUnit
   * Platform discovers tests in this way.
   */
  public static boolean isDryRun() {
    return Boolean.getBoolean("testng.mode.dryrun");
  }

  public Class<?> testClass() {
    return (Class<?>) Reflective.get(Reflective.get(method, "getTestClass"), "getRealClass");
  }

  public String methodName() {
    return (String) Reflective.get(method, "getMethodName");
  }
}
