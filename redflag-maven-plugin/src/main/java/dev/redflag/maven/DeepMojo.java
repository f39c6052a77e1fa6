package dev.redflag.maven;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import dev.redflag.build.DeepBuild;
import org.apache.maven.plugins.annotations.Execute;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;

/**
 * Looks for bugs in every way that fits the project. It runs the tests of all modules, scans the
 * classes, and repeats the safe tests with rehearsals, as twins and under many schedules.
 */
@Mojo(name = "deep", aggregator = true, threadSafe = true)
@Execute(phase = LifecyclePhase.TEST, lifecycle = "deep")
public final class DeepMojo extends RedflagMojo {
  /** Creates the goal. */
  public DeepMojo() {}

  @Override
  void run(Reactor reactor, BuildOptions checked) throws BuildException {
    reactor.reportWith(checked);
    DeepBuild deep = reactor.deep();
    if (deep == null) {
      throw new BuildException(
          "Redflag: name the goal deep on the command line, and not in the POM.");
    }
    if (session.getProjects().stream().anyMatch(reactor.executions()::missesIntegrationTests)) {
      deep.run()
          .addOmission(
              "the tests of Failsafe did not run. To include them, run: "
                  + MavenCommands.deepWithAllTests(session));
    }
    deep.execute(() -> reactor.scanned().scanQuietly(deep));
    deep.check(reactor.result(checked), !reactor.writesBaseline());
  }
}
