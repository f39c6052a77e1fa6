package dev.redflag.agent.mode.explore;

import dev.redflag.agent.mode.explore.program.ProgramExplorer;
import dev.redflag.agent.mode.explore.search.Explorer;
import dev.redflag.agent.mode.explore.tests.Frameworks;
import dev.redflag.agent.mode.explore.tests.TestExplorer;
import dev.redflag.runtime.mode.explore.hook.Takeover;
import java.lang.reflect.Method;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Routes the calls of the JVM's launcher and of the test frameworks. */
record Runners(ProgramExplorer program, Frameworks frameworks) implements Takeover {
  Runners(Explorer explorer, @Nullable Path launch) {
    this(new ProgramExplorer(explorer, launch), new Frameworks(new TestExplorer(explorer)));
  }

  @Override
  public boolean claimsMainClass(Class<?> mainClass) {
    return program.claim(mainClass);
  }

  @Override
  public void runMain(String[] arguments) {
    program.run(arguments);
  }

  @Override
  public void onJupiterPrepare(Object descriptor, Object parentContext) {
    frameworks.onJupiterPrepare(descriptor, parentContext);
  }

  @Override
  public boolean tryRunJupiter(Object descriptor, Object context, Object executor)
      throws Throwable {
    return frameworks.tryRunJupiter(descriptor, context, executor);
  }

  @Override
  public void runJunit4(Object statement, Object description) throws Throwable {
    frameworks.runJunit4(statement, description);
  }

  @Override
  public void runJunit3(Object testCase) throws Throwable {
    frameworks.runJunit3(testCase);
  }

  @Override
  public @Nullable Object runTestNg(
      Method method, @Nullable Object instance, @Nullable Object[] arguments)
      throws ReflectiveOperationException {
    return frameworks.runTestNg(method, instance, arguments);
  }
}
