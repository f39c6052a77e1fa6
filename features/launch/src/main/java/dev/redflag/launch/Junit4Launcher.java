package dev.redflag.launch;

import dev.redflag.agent.tests.Reflective;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs classes with JUnit 4, which also runs the tests of JUnit 3. */
final class Junit4Launcher implements TestLauncher {

  private final boolean isWorker;
  private @Nullable Object result;

  Junit4Launcher(boolean isWorker) {
    this.isWorker = isWorker;
  }

  @Override
  public void run(TestSelection tests) throws ReflectiveOperationException {
    Class<?>[] types = new Class<?>[tests.containers().size()];
    for (int i = 0; i < types.length; i++) {
      types[i] = Reflective.load(tests.containers().get(i));
    }
    Object request =
        Reflective.load("org.junit.runner.Request")
            .getMethod("classes", Class[].class)
            .invoke(null, (Object) types);
    if (!isWorker) {
      request =
          Reflective.get(request, "filterWith", Junit4Filter.of(each -> leadsTo(each, tests)));
    }
    result = Reflective.get(Reflective.create("org.junit.runner.JUnitCore"), "run", request);
  }

  private static boolean leadsTo(Object description, TestSelection tests) {
    List<?> children = (List<?>) Reflective.get(description, "getChildren");
    return children.isEmpty()
        ? tests.includes(String.valueOf(Reflective.call(description, "getDisplayName")))
        : children.stream().anyMatch(child -> leadsTo(child, tests));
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
