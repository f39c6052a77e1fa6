package dev.redflag.launch;

import dev.redflag.agent.tests.Reflective;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs classes with JUnit 4, which also runs the tests of JUnit 3. */
final class Junit4Launcher implements TestLauncher {

  private @Nullable Object result;

  @Override
  public void run(List<String> classes, Map<String, String> parameters)
      throws ReflectiveOperationException {
    Class<?>[] types = new Class<?>[classes.size()];
    for (int i = 0; i < types.length; i++) {
      types[i] = Reflective.load(classes.get(i));
    }
    result = Reflective.get(Reflective.create("org.junit.runner.JUnitCore"), "run", (Object) types);
  }

  @Override
  public @Nullable Throwable firstFailure() {
    return firstOf(result);
  }

  /** Returns the first failure in a result of JUnit 4, or in a summary of the JUnit Platform. */
  static @Nullable Throwable firstOf(@Nullable Object summary) {
    List<?> failures =
        summary == null ? List.of() : (List<?>) Reflective.get(summary, "getFailures");
    return failures.isEmpty() ? null : (Throwable) Reflective.call(failures.get(0), "getException");
  }
}
