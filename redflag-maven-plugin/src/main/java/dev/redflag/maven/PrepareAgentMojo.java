package dev.redflag.maven;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import dev.redflag.build.DeepBuild;
import dev.redflag.build.TestRun;
import dev.redflag.maven.TestExecutions.Runner;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;

/**
 * Adds the agent to the JVMs that Surefire, Failsafe, ScalaTest and Tycho start. For other plugins
 * that start a JVM, it sets the property {@code redflag.argLine} to the agent's flag.
 */
@Mojo(name = "prepare-agent", defaultPhase = LifecyclePhase.INITIALIZE, threadSafe = true)
public final class PrepareAgentMojo extends RedflagMojo {
  /** Creates the goal. */
  public PrepareAgentMojo() {}

  @Override
  void run(Reactor reactor, BuildOptions checked) throws BuildException {
    // The goal scan forks the lifecycle to compile, which must not delete any results.
    boolean isFork = Modules.isFork(session, project);
    boolean isForScan = isFork && reactor.isRequested("scan") && checked.deep() == null;
    if (isFork && checked.deep() != null && !reactor.executions().isWatched(project)) {
      checkEarlierPhases(reactor, checked);
    }
    if (!isForScan) {
      reactor.prepare(project);
    }
    reactor.reportWith(checked);
    if (checked.deep() != null) {
      reactor.scanned().addQuietly(project, checked);
    }
    reactor.executions().watch(project, Runner.SUREFIRE, checked);
    reactor.executions().watch(project, Runner.FAILSAFE, checked);
    if (isForScan || (isFork && project.getProperties().containsKey("redflag.argLine"))) {
      return;
    }
    TestRun other = Reactor.runOf(project, "other");
    String flag = reactor.preparedRuns().prepare(other, checked, session, project);
    project.getProperties().setProperty("redflag.argLine", flag);
    DeepBuild deep = reactor.deep();
    boolean isFirst = reactor.preparedRuns().tryStart(other);
    if (isFirst) {
      reactor.steps().add(other, checked);
    }
    if (deep != null && isFirst) {
      deep.add(new MavenSuite(session, project, Runner.SUREFIRE, other.directory()));
    }
  }

  /** Without the plugin in the POM, a phase before the goal deep has run the tests unchecked. */
  private void checkEarlierPhases(Reactor reactor, BuildOptions checked) throws BuildException {
    Goals goals = new Goals(session.getGoals());
    if (!goals.runTestsBeforeDeep() || !Modules.hasTests(project)) {
      return;
    }
    String advice =
        " Add the plugin to the POM, or run: " + MavenCommands.deepWithAllTests(session);
    if (checked.hasUnrepeatableTests()
        || (goals.runIntegrationTestsBeforeDeep()
            && reactor.executions().missesIntegrationTests(project))) {
      throw new BuildException(
          "Redflag: the tests of "
              + project.getArtifactId()
              + " have run before the agent was added, so nothing was checked."
              + advice);
    }
    getLog()
        .warn(
            "Redflag: the tests of "
                + project.getArtifactId()
                + " have run before the agent was added, so they run again."
                + advice);
  }
}
