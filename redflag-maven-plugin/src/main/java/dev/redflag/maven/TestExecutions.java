package dev.redflag.maven;

import dev.redflag.agent.options.ClassArchiveFlags;
import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import dev.redflag.build.BuildResult;
import dev.redflag.build.DeepBuild;
import dev.redflag.build.StepsOfBuild;
import dev.redflag.build.TestRun;
import dev.redflag.report.session.InterimReports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.apache.maven.execution.ExecutionEvent;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.PluginParameterExpressionEvaluator;
import org.apache.maven.plugin.logging.Log;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.component.configurator.expression.ExpressionEvaluationException;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.jspecify.annotations.Nullable;

/**
 * Adds the agent to each execution of Surefire and Failsafe, just before it starts.
 *
 * <p>Setting the property {@code argLine} would have no effect in a project that configures its own
 * {@code argLine}. So the agent's flag is put in front of whatever the execution would have used.
 * Safe for use by several threads.
 */
final class TestExecutions {
  /**
   * The kinds of goals that run tests. Other plugins, such as ScalaTest's and Tycho's, count as
   * Surefire if their goal is named like a test goal and has the parameter {@code argLine}.
   */
  enum Runner {
    SUREFIRE,
    FAILSAFE
  }

  private static final String FAILSAFE_PLUGIN = "org.apache.maven.plugins:maven-failsafe-plugin";
  private static final Pattern FRAMEWORK_MAIN =
      Pattern.compile(
          "ConsoleLauncher|JUnitCore|org\\.testng\\.TestNG|org\\.scalatest\\.tools|<junit");

  private record Key(String buildDirectory, Runner runner) {}

  private record Started(TestRun run, TestReports reports, Xpp3Dom configuration) {}

  private final Log log;
  private final InterimReports interim;
  private final PreparedRuns runs;
  private final StepsOfBuild steps;
  private volatile @Nullable DeepBuild deep;
  private final Map<Key, BuildOptions> watched = new ConcurrentHashMap<>();
  private final Map<Key, Started> running = new ConcurrentHashMap<>();
  private final Set<Key> reached = ConcurrentHashMap.newKeySet();

  /** The build directories of the modules in which a runner was not skipped. */
  private final Set<String> tested = ConcurrentHashMap.newKeySet();

  TestExecutions(Log log, InterimReports interim, PreparedRuns runs, StepsOfBuild steps) {
    this.steps = steps;
    this.interim = interim;
    this.runs = runs;
    this.log = log;
  }

  /** Checks a module's later executions of a runner with these options. */
  void watch(MavenProject module, Runner runner, BuildOptions options) {
    watched.put(new Key(module.getBuild().getDirectory(), runner), options);
  }

  void started(ExecutionEvent event) {
    try {
      if (event.getMojoExecution().getGoal().equals("clean")) {
        runs.save(event.getProject());
      }
      noteOtherRunner(event);
      for (Key key : keysOf(event)) {
        BuildOptions options = watched.get(key);
        reached.add(key);
        if (options == null) {
          continue;
        }
        DeepBuild search = deep;
        TestRun run = runs.runOf(event.getProject(), event.getMojoExecution(), parametersOf(event));
        boolean isRepeated = !isSkipped(event) && !runs.tryStart(run);
        if (search != null && isRepeated) {
          // The search has these tests already, and may have ended.
          MojoExecution execution = event.getMojoExecution();
          execution.setConfiguration(changed(execution, Map.of("skipTests", "true")));
        } else {
          Started started = addAgent(event, run, options);
          if (search != null && !isSkipped(event)) {
            search.add(
                new MavenSuite(
                    event.getSession(),
                    event.getProject(),
                    key.runner(),
                    started.run().directory()));
          }
          if (!isRepeated && !isSkipped(event)) {
            steps.add(run, options);
          }
          running.put(key, started);
          interim.watch(started.run().directory());
          if (!isSkipped(event)) {
            tested.add(key.buildDirectory());
            ClassArchiveFlags.warnings(List.of(valueOf(event, "argLine")), System.getenv())
                .forEach(warning -> log.warn("Redflag: " + warning));
            if (valueOf(event, "forkMode").equals("never")
                && Modules.hasTests(event.getProject())) {
              started.run().markTestsRan(nameOf(event));
            }
          }
        }
      }
    } catch (BuildException | IOException | ExpressionEvaluationException e) {
      // Fails the build: the tests must not run unchecked.
      throw new IllegalStateException("Redflag cannot add its agent: " + e.getMessage(), e);
    }
  }

  private Started addAgent(ExecutionEvent event, TestRun run, BuildOptions options)
      throws BuildException, IOException, ExpressionEvaluationException {
    MojoExecution execution = event.getMojoExecution();
    MavenProject module = event.getProject();
    String flag = runs.prepare(run, options, event.getSession(), module);
    Xpp3Dom original = execution.getConfiguration();
    // The agent must know this, because a trimmed stack trace shows only the failure's message.
    String trims =
        " -DtrimStackTrace=" + Boolean.parseBoolean(valueOf(event, "trimStackTrace")) + " ";
    Map<String, String> changes = new HashMap<>();
    changes.put("argLine", (flag + trims + valueOf(event, "argLine")).strip());
    if (options.deep() != null && !new Goals(event.getSession().getGoals()).runTests()) {
      changes.put("testFailureIgnore", "true"); // The answer names the tests that have failed.
    }
    Path reports = module.getBasedir().toPath().resolve(valueOf(event, "reportsDirectory"));
    execution.setConfiguration(changed(execution, changes));
    return new Started(run, TestReports.in(reports), original);
  }

  /** Returns an execution's parameters as texts. Maven's own objects among them count as equal. */
  private static List<String> parametersOf(ExecutionEvent event)
      throws ExpressionEvaluationException {
    List<String> parameters = new ArrayList<>();
    for (Xpp3Dom parameter : event.getMojoExecution().getConfiguration().getChildren()) {
      Object value =
          parameter.getChildCount() > 0 ? parameter.toString() : evaluate(event, parameter);
      if (value instanceof String || value instanceof File || value instanceof Boolean) {
        parameters.add(parameter.getName() + '=' + value);
      }
    }
    return parameters;
  }

  /** Returns the configuration of an execution with other values for the parameters that it has. */
  private static Xpp3Dom changed(MojoExecution execution, Map<String, String> values) {
    Xpp3Dom configuration = new Xpp3Dom(execution.getConfiguration());
    values.forEach(
        (parameter, value) -> {
          if (execution.getMojoDescriptor().getParameterMap().containsKey(parameter)) {
            if (configuration.getChild(parameter) == null) {
              configuration.addChild(new Xpp3Dom(parameter));
            }
            configuration.getChild(parameter).setValue(value);
          }
        });
    return configuration;
  }

  /** Evaluates a parameter as Maven would. Returns an empty string if it has no value. */
  private static String valueOf(ExecutionEvent event, String parameter)
      throws ExpressionEvaluationException {
    Xpp3Dom configuration = event.getMojoExecution().getConfiguration();
    Xpp3Dom element = configuration == null ? null : configuration.getChild(parameter);
    return element == null ? "" : Objects.toString(evaluate(event, element), "");
  }

  private static @Nullable Object evaluate(ExecutionEvent event, Xpp3Dom element)
      throws ExpressionEvaluationException {
    PluginParameterExpressionEvaluator evaluator =
        new PluginParameterExpressionEvaluator(event.getSession(), event.getMojoExecution());
    Object value = evaluator.evaluate(element.getValue());
    return value != null ? value : evaluator.evaluate(element.getAttribute("default-value"));
  }

  void finished(ExecutionEvent event) {
    try {
      runs.restore(event.getProject());
    } catch (IOException e) {
      throw new IllegalStateException(
          "Redflag has lost the results of the tests: " + e.getMessage(), e);
    }
    for (Key key : keysOf(event)) {
      Started started = running.remove(key);
      if (started != null) {
        repeat(event, key, started.run());
        event.getMojoExecution().setConfiguration(started.configuration());
        try {
          List<Path> written = started.reports().writtenSince();
          if (!written.isEmpty()) {
            runs.markTestsRan(started.run(), nameOf(event));
          }
        } catch (IOException e) {
          log.error("Redflag cannot read the test reports in " + started.reports().directory(), e);
        }
      }
    }
    failForSteps(event);
  }

  /**
   * Steps alone, and those of Failsafe's tests, run at once, while the servers of the phase run.
   */
  private void repeat(ExecutionEvent event, Key key, TestRun run) {
    DeepBuild search = deep;
    int later =
        (int)
            event.getSession().getProjects().stream()
                .filter(
                    module ->
                        Modules.hasTests(module)
                            && !tested.contains(module.getBuild().getDirectory()))
                .count();
    try {
      steps.repeat(
          run,
          later
              + ((key.runner() == Runner.SUREFIRE
                      && missesIntegrationTests(event.getProject())
                      && new Goals(event.getSession().getGoals()).runIntegrationTestsBeforeDeep())
                  ? 1
                  : 0));
      if (search != null && event.getType() == ExecutionEvent.Type.MojoSucceeded) {
        search.onEnd(run.directory(), key.runner() == Runner.FAILSAFE, later);
      }
    } catch (BuildException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  /**
   * Fails the build where a failed test would have, if a step has found a bug and the goal check
   * will not say so. Failsafe fails only after its servers have stopped.
   */
  private void failForSteps(ExecutionEvent event) {
    MojoExecution execution = event.getMojoExecution();
    MavenProject module = event.getProject();
    boolean isFailsafe =
        execution.getGoal().equals("verify")
            && FAILSAFE_PLUGIN.endsWith(':' + execution.getArtifactId());
    Key key =
        new Key(module.getBuild().getDirectory(), isFailsafe ? Runner.FAILSAFE : Runner.SUREFIRE);
    BuildOptions options = watched.get(key);
    Goals goals = new Goals(event.getSession().getGoals());
    try {
      if (options != null
          && options.failsTestsForSteps()
          && (isFailsafe || keysOf(event).contains(key))
          && event.getType() == ExecutionEvent.Type.MojoSucceeded
          && !goals.has("check")
          && !(goals.verify() && Reactor.hasGoal(module, "check"))
          && !Boolean.parseBoolean(valueOf(event, "testFailureIgnore"))) {
        BuildResult result = BuildResult.of(Reactor.runsOf(module), options);
        if (result.hasBug()) {
          result.check(true, true);
        }
      }
    } catch (BuildException | ExpressionEvaluationException e) {
      throw new IllegalStateException(e.getMessage());
    }
  }

  /** Keeps the goal deep from forking a lifecycle for the modules whose tests have already run. */
  void onFork(ExecutionEvent event) {
    MojoExecution execution = event.getMojoExecution();
    if (deep != null
        && execution.getGoal().equals("deep")
        && new Goals(event.getSession().getGoals()).runTestsBeforeDeep()) {
      for (MavenProject module : event.getSession().getProjects()) {
        if (isWatched(module)) {
          execution
              .getForkedExecutions()
              .remove(
                  String.join(
                      ":", module.getGroupId(), module.getArtifactId(), module.getVersion()));
        }
      }
    }
  }

  boolean isWatched(MavenProject module) {
    return watched.containsKey(new Key(module.getBuild().getDirectory(), Runner.SUREFIRE));
  }

  /** Adds all later executions to a deep search. */
  void addTo(DeepBuild search) {
    deep = search;
  }

  /** Returns the key of an event's execution if it runs tests. */
  private static List<Key> keysOf(ExecutionEvent event) {
    MojoExecution execution = event.getMojoExecution();
    String goal = execution.getGoal();
    if (!goal.matches("(.*-)?test")
        || !execution.getMojoDescriptor().getParameterMap().containsKey("argLine")) {
      return List.of();
    }
    Runner runner = goal.equals("integration-test") ? Runner.FAILSAFE : Runner.SUREFIRE;
    return List.of(new Key(event.getProject().getBuild().getDirectory(), runner));
  }

  /** Returns true if the build ran a module's tests, and reached its integration tests if any. */
  boolean ranAll(MavenProject module) {
    return tested.contains(module.getBuild().getDirectory()) && !missesIntegrationTests(module);
  }

  boolean missesIntegrationTests(MavenProject module) {
    Plugin failsafe = module.getPlugin(FAILSAFE_PLUGIN);
    return failsafe != null
        && failsafe.getExecutions().stream()
            .anyMatch(e -> e.getGoals().contains("integration-test"))
        && !reached.contains(new Key(module.getBuild().getDirectory(), Runner.FAILSAFE));
  }

  private static boolean isSkipped(ExecutionEvent event) throws ExpressionEvaluationException {
    for (String parameter : List.of("skip", "skipTests", "skipExec", "skipITs")) {
      if (Boolean.parseBoolean(valueOf(event, parameter))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Notices a goal that starts a test framework without taking the agent's flag, such as {@code
   * exec:exec}. The check fails unless that JVM got {@code redflag.argLine}.
   */
  private void noteOtherRunner(ExecutionEvent event)
      throws IOException, ExpressionEvaluationException {
    MojoExecution execution = event.getMojoExecution();
    String directory = event.getProject().getBuild().getDirectory();
    if (watched.containsKey(new Key(directory, Runner.SUREFIRE))
        && List.of("exec", "java", "run").contains(execution.getGoal())
        && FRAMEWORK_MAIN.matcher(String.valueOf(execution.getConfiguration())).find()
        && !isSkipped(event)) {
      tested.add(directory);
      Reactor.runOf(event.getProject(), "other").markTestsRan(nameOf(event));
    }
  }

  private static String nameOf(ExecutionEvent event) {
    return event.getMojoExecution().getArtifactId() + " in " + event.getProject().getArtifactId();
  }
}
