package dev.redflag.gradle;

import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.options.ClassArchiveFlags;
import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import dev.redflag.build.BuildResult;
import dev.redflag.build.TestRun;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gradle.api.Action;
import org.gradle.api.Named;
import org.gradle.api.Task;
import org.gradle.api.file.Directory;
import org.gradle.api.provider.Provider;
import org.gradle.api.tasks.Input;
import org.gradle.api.tasks.InputFiles;
import org.gradle.api.tasks.Internal;
import org.gradle.api.tasks.OutputDirectory;
import org.gradle.api.tasks.PathSensitive;
import org.gradle.api.tasks.PathSensitivity;
import org.gradle.api.tasks.testing.Test;
import org.gradle.api.tasks.testing.TestDescriptor;
import org.gradle.api.tasks.testing.TestListener;
import org.gradle.api.tasks.testing.TestResult;
import org.gradle.process.CommandLineArgumentProvider;
import org.jspecify.annotations.Nullable;

/**
 * Adds the agent to a test task. The options are inputs of the task and the findings are an output,
 * so a task that is up to date, or comes from the build cache, still has its findings.
 */
final class AgentArguments implements CommandLineArgumentProvider, Named {
  private final Provider<ProjectSettings> settings;
  private final Provider<Directory> results;

  /** The build directories and archives of the projects, with the projects' names. */
  private final Provider<Map<File, String>> outputs;

  /** The names of the projects that only tests use. */
  private final Provider<List<String>> testHelpers;

  private final Provider<RunningBuild> running;

  /** Set by the task's first action. */
  private transient @Nullable String flag;

  AgentArguments(
      Provider<ProjectSettings> settings,
      Provider<Directory> results,
      Provider<Map<File, String>> outputs,
      Provider<List<String>> testHelpers,
      Provider<RunningBuild> running) {
    this.testHelpers = testHelpers;
    this.running = running;
    this.outputs = outputs;
    this.settings = settings;
    this.results = results;
  }

  @Internal
  @Override
  public String getName() {
    return "redflag";
  }

  @Input
  public String getOptions() {
    return settings.get().fingerprint();
  }

  @Input
  public List<String> getExpiredSuppressions() {
    ProjectSettings chosen = settings.get();
    return chosen.skip() ? List.of() : chosen.options().expiredSuppressions();
  }

  private BuildLayout layout(Test test) {
    List<BuildLayout.Output> all = new ArrayList<>();
    List<String> helpers = testHelpers.get();
    outputs
        .get()
        .forEach(
            (file, name) ->
                all.add(new BuildLayout.Output(file.toPath(), name, helpers.contains(name))));
    for (File directory : test.getTestClassesDirs()) {
      if (!directory.getName().equals("main")) {
        all.add(new BuildLayout.Output(directory.toPath(), null, true));
      }
    }
    return new BuildLayout(all, null);
  }

  @InputFiles
  @PathSensitive(PathSensitivity.NONE)
  public List<File> getOptionFiles() {
    ProjectSettings chosen = settings.get();
    return chosen.skip()
        ? List.of()
        : chosen.options().inputFiles().stream().map(Path::toFile).toList();
  }

  @OutputDirectory
  public Provider<Directory> getResults() {
    return results;
  }

  @Override
  public Iterable<String> asArguments() {
    return flag == null ? List.of() : List.of(flag);
  }

  /** The first action of the test task. It is a class, because Gradle cannot track a lambda. */
  static final class Prepare implements Action<Task> {
    private final AgentArguments arguments;

    Prepare(AgentArguments arguments) {
      this.arguments = arguments;
    }

    @Override
    public void execute(Task task) {
      TestRun run = new TestRun(arguments.results.get().getAsFile().toPath());
      ProjectSettings chosen = arguments.settings.get();
      try {
        if (chosen.skip()) {
          run.clear();
          return;
        }
        arguments.flag =
            run.prepare(
                chosen.options(), arguments.layout((Test) task), task.getTemporaryDir().toPath());
        arguments.running.get().onStart(task.getPath(), run, chosen);
      } catch (BuildException e) {
        throw ProjectSettings.failure(e);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      ClassArchiveFlags.warnings(((Test) task).getAllJvmArgs(), System.getenv())
          .forEach(warning -> task.getLogger().warn("Redflag: {}", warning));
      ((Test) task).addTestListener(new TestsRan(run, "task " + task.getPath()));
    }
  }

  /** The last action of the test task. It repeats the tests, and fails as they would have. */
  static final class Repeat implements Action<Task> {
    private final AgentArguments arguments;

    Repeat(AgentArguments arguments) {
      this.arguments = arguments;
    }

    @Override
    public void execute(Task task) {
      ProjectSettings chosen = arguments.settings.get();
      TestRun run = new TestRun(arguments.results.get().getAsFile().toPath());
      if (chosen.skip()) {
        return;
      }
      try {
        arguments.running.get().onEnd(task.getPath(), run);
        BuildOptions options = chosen.options();
        if (options.repeatsEntry()) {
          BuildResult.of(List.of(run), options).check(true, false);
        } else if (options.failsTestsForSteps() && !((Test) task).getIgnoreFailures()) {
          BuildResult result = BuildResult.of(List.of(run), options);
          if (result.hasBug()) {
            result.check(true, true);
          }
        }
      } catch (BuildException e) {
        throw ProjectSettings.failure(e);
      }
    }
  }

  /** Records that the task has run tests. */
  private record TestsRan(TestRun run, String where) implements TestListener {
    @Override
    public void afterSuite(TestDescriptor suite, TestResult result) {
      try {
        if (suite.getParent() == null && result.getTestCount() > 0) {
          run.markTestsRan(where);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void beforeSuite(TestDescriptor suite) {}

    @Override
    public void beforeTest(TestDescriptor test) {}

    @Override
    public void afterTest(TestDescriptor test, TestResult result) {}
  }
}
