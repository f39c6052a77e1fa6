package dev.redflag.maven;

import dev.redflag.agent.options.AgentFlag;
import dev.redflag.agent.options.Option;
import dev.redflag.build.TestRun;
import dev.redflag.deep.TestSuite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.execution.ExecutionEvent;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.BuildPluginManager;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.PluginConfigurationException;
import org.apache.maven.plugin.PluginManagerException;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.component.configurator.expression.ExpressionEvaluationException;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.jspecify.annotations.Nullable;

/** An execution of Surefire or Failsafe that a deep search runs again after all modules. */
final class RepeatedExecution implements TestSuite {
  private final MavenSession session;
  private final MavenProject module;
  private final MojoExecution execution;
  private final TestExecutions.Runner runner;
  private final TestRun run;
  private final BuildPluginManager plugins;
  private final String argLine;
  private final boolean forksPerClass;

  /** Later goals of the module change the dependencies that the project shows. */
  private final Set<Artifact> dependencies;

  /** Remembers an execution that is about to start, before the agent is added to it. */
  RepeatedExecution(
      ExecutionEvent event, TestExecutions.Runner runner, TestRun run, BuildPluginManager plugins)
      throws ExpressionEvaluationException {
    this.session = event.getSession();
    this.module = event.getProject();
    this.execution = event.getMojoExecution();
    this.runner = runner;
    this.run = run;
    this.plugins = plugins;
    this.argLine = TestExecutions.valueOf(event, "argLine");
    this.forksPerClass = TestExecutions.valueOf(event, "reuseForks").equals("false");
    this.dependencies = module.getArtifacts();
  }

  @Override
  public Path directory() {
    return run.directory();
  }

  @Override
  public void repeat(Path directory, long millis, Set<String> classes) throws IOException {
    Path output = Reactor.outputOf(module);
    Xpp3Dom original = execution.getConfiguration();
    MavenProject current = session.getCurrentProject();
    Map<String, String> changes = new HashMap<>();
    changes.put("argLine", AgentFlag.quoted(TestRun.flagFor(directory, output)) + ' ' + argLine);
    // The reports and the verdict of the ordinary run stay as they are.
    changes.put("reportsDirectory", output.resolve("repeated").toString());
    changes.put("summaryFile", output.resolve("repeated/summary.xml").toString());
    changes.put("testFailureIgnore", "true");
    changes.put("redirectTestOutputToFile", "true");
    changes.put("printSummary", "false");
    changes.put("rerunFailingTestsCount", "0");
    if (forksPerClass) { // Otherwise a JVM would start for each class that is skipped.
      changes.put(
          "test",
          classes.stream()
              .map(name -> name.split("\\$", 2)[0])
              .distinct()
              .collect(Collectors.joining(",")));
    }
    try {
      execution.setConfiguration(TestExecutions.changed(execution, changes));
      module.setArtifacts(dependencies);
      session.setCurrentProject(module);
      plugins.executeMojo(session, execution);
    } catch (MojoFailureException | MojoExecutionException e) {
      // A JVM was stopped or has crashed. Its directory shows which.
    } catch (PluginConfigurationException | PluginManagerException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      session.setCurrentProject(current);
      execution.setConfiguration(original);
    }
  }

  @Override
  public String commandFor(@Nullable String test, Map<Option, String> options) {
    return MavenCommands.test(session, module, runner, test, options);
  }
}
