package dev.redflag.maven;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import dev.redflag.maven.TestExecutions.Runner;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;

/**
 * Adds the agent to the JVMs that Failsafe starts. Use it to check only integration tests, or to
 * check them with other options than unit tests.
 */
@Mojo(
    name = "prepare-agent-integration",
    defaultPhase = LifecyclePhase.PRE_INTEGRATION_TEST,
    threadSafe = true)
public final class PrepareAgentIntegrationMojo extends RedflagMojo {
  /** Creates the goal. */
  public PrepareAgentIntegrationMojo() {}

  @Override
  void run(Reactor reactor, BuildOptions checked) throws BuildException {
    reactor.prepare(project);
    reactor.reportWith(checked);
    reactor.executions().watch(project, Runner.FAILSAFE, checked);
  }
}
