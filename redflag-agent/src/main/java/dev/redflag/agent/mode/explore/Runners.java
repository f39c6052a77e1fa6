package dev.redflag.agent.mode.explore;

import dev.redflag.agent.mode.explore.frameworks.Launchers;
import dev.redflag.agent.mode.explore.program.ProgramExplorer;
import dev.redflag.agent.mode.explore.tests.ControlledTests;
import dev.redflag.agent.mode.explore.tests.InPlaceTests;
import dev.redflag.agent.mode.explore.tests.ReplayedTests;
import dev.redflag.agent.mode.explore.tests.WorkerTests;
import dev.redflag.agent.mode.explore.worker.ControlledJvm;
import dev.redflag.agent.mode.explore.worker.WorkerChannel;
import dev.redflag.runtime.mode.explore.hook.Takeover;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Routes the calls of the JVM's launcher and of the test frameworks. */
record Runners(ProgramExplorer program, ControlledTests tests) implements Takeover {
  static Runners of(ControlledJvm jvm, @Nullable Path launch) {
    return new Runners(new ProgramExplorer(jvm, launch), testsOf(jvm));
  }

  private static ControlledTests testsOf(ControlledJvm jvm) {
    WorkerChannel channel = jvm.channel();
    if (channel != null) {
      return new WorkerTests(jvm, channel);
    }
    return (jvm.results().options().inPlace() && jvm.steering() == null)
        ? new InPlaceTests(jvm)
        : new ReplayedTests(jvm);
  }

  @Override
  public boolean claimsMainClass(Class<?> mainClass) {
    return program.claim(mainClass);
  }

  @Override
  public void runMain(String[] arguments) {
    if (!program.hasClaimed() && tests instanceof WorkerTests worker) {
      worker.run();
    } else {
      program.run(arguments);
    }
  }

  @Override
  public void onTestsBegin() {
    tests.onTestsBegin();
  }

  @Override
  public void onClassEnd(@Nullable Object context) {
    tests.repeaters().onClassEnd(context);
  }

  @Override
  public boolean skipsTearDown() {
    return tests.isWorker();
  }

  @Override
  public Object listenerFor(Object listener, Class<?> type) {
    return tests.repeaters().listenerFor(listener, type);
  }

  @Override
  public Object guardJunit4(Object statement) {
    return tests.isWorker() ? Launchers.guarded(statement) : statement;
  }

  @Override
  public void runJunit4BeforeTearDown(Object statement) throws Throwable {
    tests.repeaters().runJunit4BeforeTearDown(statement);
  }

  @Override
  public void onJupiterPrepare(Object descriptor, Object parentContext) {
    tests.repeaters().onJupiterPrepare(descriptor, parentContext);
  }

  @Override
  public boolean tryRunJupiter(Object descriptor, Object context, Object executor)
      throws Throwable {
    return tests.repeaters().tryRunJupiter(descriptor, context, executor);
  }

  @Override
  public void runJunit4(Object statement, Object runner, Object description, Object notifier)
      throws Throwable {
    tests.repeaters().runJunit4(statement, runner, description, notifier);
  }

  @Override
  public void runJunit3(Object testCase) throws Throwable {
    tests.repeaters().runJunit3(testCase);
  }

  @Override
  public @Nullable Object tryRunTestNg(Object invoker, @Nullable Object[] arguments)
      throws Throwable {
    return tests.repeaters().tryRunTestNg(invoker, arguments);
  }
}
