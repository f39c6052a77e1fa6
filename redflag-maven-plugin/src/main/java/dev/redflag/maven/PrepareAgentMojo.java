package dev.redflag.maven;

import dev.redflag.agent.options.AgentFlag;
import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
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
    String flag =
        Reactor.runOf(project, "other")
            .prepare(checked, Modules.layout(session, project), Reactor.outputOf(project));
    project.getProperties().setProperty("redflag.argLine", AgentFlag.quoted(flag));
  }
}
