package dev.redflag.maven;

import dev.redflag.agent.options.AgentFlag;
import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import dev.redflag.build.TestRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.maven.execution.ExecutionEvent;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.PluginParameterExpressionEvaluator;
import org.apache.maven.plugin.logging.Log;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.component.configurator.expression.ExpressionEvaluationException;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * Adds the agent to each execution of Surefire and Failsafe, just before it starts.
 *
 * <p>Setting the property {@code argLine} would have no effect in a project that configures its own
 * {@code argLine}. So the agent's flag is put in front of whatever the execution would have used.
 * Safe for use by several threads.
 */
final class TestExecutions {
  /** The plugins that run tests. */
  enum Runner {
    SUREFIRE("maven-surefire-plugin", "test"),
    FAILSAFE("maven-failsafe-plugin", "integration-test");

    private final String plugin;
    private final String goal;

    Runner(String plugin, String goal) {
      this.plugin = plugin;
      this.goal = goal;
    }
  }

  private record Key(String buildDirectory, Runner runner) {}

  private record Started(TestRun run, TestReports reports, Xpp3Dom configuration) {}

  private final Log log;
  private final Map<Key, BuildOptions> watched = new ConcurrentHashMap<>();
  private final Map<Key, Started> running = new ConcurrentHashMap<>();
  private volatile boolean sawFailedTest;

  TestExecutions(Log log) {
    this.log = log;
  }

  /** Checks a module's later executions of a runner with these options. */
  void watch(MavenProject module, Runner runner, BuildOptions options) {
    watched.put(new Key(module.getBuild().getDirectory(), runner), options);
  }

  /** Returns true if a test has failed with a finding as its message. */
  boolean sawFailedTest() {
    return sawFailedTest;
  }

  void started(ExecutionEvent event) {
    for (Key key : keysOf(event)) {
      BuildOptions options = watched.get(key);
      if (options != null) {
        try {
          running.put(key, addAgent(event, key.runner(), options));
        } catch (BuildException | IOException | ExpressionEvaluationException e) {
          // Fails the build: the tests must not run unchecked.
          throw new IllegalStateException("Redflag cannot add its agent: " + e.getMessage(), e);
        }
      }
    }
  }

  private static Started addAgent(ExecutionEvent event, Runner runner, BuildOptions options)
      throws BuildException, IOException, ExpressionEvaluationException {
    MojoExecution execution = event.getMojoExecution();
    MavenProject module = event.getProject();
    TestRun run =
        Reactor.runOf(
            module, runner.goal + "-" + execution.getExecutionId().replaceAll("[^\\w.-]", "_"));
    String flag = AgentFlag.quoted(run.prepare(options, Reactor.outputOf(module)));
    Xpp3Dom original = execution.getConfiguration();
    Xpp3Dom changed = new Xpp3Dom(original);
    if (changed.getChild("argLine") == null) {
      changed.addChild(new Xpp3Dom("argLine"));
    }
    changed.getChild("argLine").setValue((flag + " " + valueOf(event, "argLine")).strip());
    Path reports = module.getBasedir().toPath().resolve(valueOf(event, "reportsDirectory"));
    execution.setConfiguration(changed);
    return new Started(run, TestReports.in(reports), original);
  }

  /** Evaluates a parameter as Maven would. Returns an empty string if it has no value. */
  private static String valueOf(ExecutionEvent event, String parameter)
      throws ExpressionEvaluationException {
    Xpp3Dom element = event.getMojoExecution().getConfiguration().getChild(parameter);
    if (element == null) {
      return "";
    }
    PluginParameterExpressionEvaluator evaluator =
        new PluginParameterExpressionEvaluator(event.getSession(), event.getMojoExecution());
    Object value = evaluator.evaluate(element.getValue());
    if (value == null) {
      value = evaluator.evaluate(element.getAttribute("default-value"));
    }
    return value == null ? "" : value.toString();
  }

  void finished(ExecutionEvent event) {
    for (Key key : keysOf(event)) {
      Started started = running.remove(key);
      if (started != null) {
        event.getMojoExecution().setConfiguration(started.configuration());
        try {
          List<Path> written = started.reports().writtenSince();
          if (!written.isEmpty()) {
            started
                .run()
                .markTestsRan(key.runner().plugin + " in " + event.getProject().getArtifactId());
          }
          if (TestReports.showFinding(written)) {
            sawFailedTest = true;
          }
        } catch (IOException e) {
          log.error("Redflag cannot read the test reports in " + started.reports().directory(), e);
        }
      }
    }
  }

  /** Returns the key of an event's execution if it runs tests. */
  private static List<Key> keysOf(ExecutionEvent event) {
    MojoExecution execution = event.getMojoExecution();
    for (Runner runner : Runner.values()) {
      if (runner.plugin.equals(execution.getArtifactId())
          && runner.goal.equals(execution.getGoal())) {
        return List.of(new Key(event.getProject().getBuild().getDirectory(), runner));
      }
    }
    return List.of();
  }
}
