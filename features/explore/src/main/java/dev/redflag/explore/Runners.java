package dev.redflag.explore;

import dev.redflag.explore.program.ProgramExplorer;
import dev.redflag.explore.runtime.hook.Takeover;
import dev.redflag.explore.tests.ControlledTests;
import dev.redflag.explore.tests.InPlaceTests;
import dev.redflag.explore.tests.ReplayedTests;
import dev.redflag.explore.tests.WorkerTests;
import dev.redflag.explore.worker.ControlledJvm;
import dev.redflag.explore.worker.WorkerChannel;
import dev.redflag.repeat.launch.TestLauncher;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Routes the calls of the JVM's launcher. */
record Runners(ProgramExplorer program, ControlledTests tests) implements Takeover {
  static Runners of(ControlledJvm jvm, @Nullable Path launch) {
    return new Runners(new ProgramExplorer(jvm, launch), testsOf(jvm));
  }

  private static ControlledTests testsOf(ControlledJvm jvm) {
    WorkerChannel channel = jvm.channel();
    if (channel != null) {
      return new WorkerTests(jvm, channel, TestLauncher::forWorker);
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
}
