package dev.redflag.maven;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import dev.redflag.build.BuildResult;
import dev.redflag.build.DeepBuild;
import dev.redflag.build.TestRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;

/** Fails the build on a new race, and if the module's tests ran without being checked. */
@Mojo(name = "check", defaultPhase = LifecyclePhase.VERIFY, threadSafe = true)
public final class CheckMojo extends RedflagMojo {
  /** Creates the goal. */
  public CheckMojo() {}

  @Override
  void run(Reactor reactor, BuildOptions checked) throws BuildException {
    reactor.reportWith(checked);
    reactor.repeatOtherTests(project);
    DeepBuild deep = reactor.deep();
    if (deep != null && deep.run().isComplete()) {
      deep.check(reactor.result(checked), !reactor.writesBaseline()); // Tests may have run since.
      return;
    } else if (deep
        != null) { // The goal deep judges all results together, unless that is too late.
      if (new Goals(session.getGoals()).mayPublish()) {
        BuildResult.of(Reactor.runsOf(project), checked).check(!reactor.writesBaseline(), true);
      }
      return;
    } else if (Reactor.runsOf(project).isEmpty()) {
      markUncheckedTests();
    }
    List<TestRun> runs = Reactor.runsOf(project);
    BuildResult.of(runs, checked).check(!reactor.writesBaseline(), true);
    reactor.moduleDone(project, checked);
  }

  /** Without the goal {@code prepare-agent}, only the test reports show that tests ran. */
  private void markUncheckedTests() throws BuildException {
    for (String name : List.of("surefire-reports", "failsafe-reports")) {
      Path directory = Path.of(project.getBuild().getDirectory(), name);
      try {
        if (!TestReports.in(directory).files().isEmpty()) {
          Reactor.runOf(project, "unchecked").markTestsRan(name + " of " + project.getArtifactId());
        }
      } catch (IOException e) {
        throw new BuildException("Redflag cannot read '" + directory + "'", e);
      }
    }
  }
}
