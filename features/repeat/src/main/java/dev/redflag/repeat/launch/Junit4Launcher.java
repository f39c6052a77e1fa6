package dev.redflag.repeat.launch;

import dev.redflag.agent.mode.frameworks.adapter.BuildListeners;
import dev.redflag.agent.tests.Reflective;
import java.util.List;
import java.util.stream.Stream;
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
    Object runner = Reflective.get(request, "getRunner");
    Object all = Reflective.get(runner, "getDescription");
    request =
        Reflective.load("org.junit.runner.Request")
            .getMethod("runner", Reflective.load("org.junit.runner.Runner"))
            .invoke(null, runner);
    if (!isWorker) {
      TestSelection renamed = tests.withRenamed(leavesOf(all).toList());
      request =
          Reflective.get(
              request,
              "filterWith",
              Junit4Filter.of(each -> leavesOf(each).anyMatch(renamed::includes)));
    }
    Object core = Reflective.create("org.junit.runner.JUnitCore");
    for (String name : BuildListeners.namesIn(tests.parameters())) {
      Object listener = Reflective.create(name);
      if (isWorker) {
        Reflective.call(
            listener, "testRunStarted", all); // It may set tests up, but must report none.
      } else {
        Reflective.call(core, "addListener", listener);
      }
    }
    result = Reflective.get(core, "run", request);
  }

  private static Stream<String> leavesOf(Object description) {
    List<?> children = (List<?>) Reflective.get(description, "getChildren");
    return children.isEmpty()
        ? Stream.of(String.valueOf(Reflective.call(description, "getDisplayName")))
        : children.stream().flatMap(Junit4Launcher::leavesOf);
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
