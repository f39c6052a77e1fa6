package dev.redflag.gradle;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildResult;
import dev.redflag.build.DeepBuild;
import dev.redflag.build.TestRun;
import dev.redflag.report.session.PrintedRaces;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gradle.api.file.DirectoryProperty;
import org.gradle.api.provider.ListProperty;
import org.gradle.api.provider.MapProperty;
import org.gradle.api.provider.Property;
import org.gradle.api.tasks.Internal;
import org.gradle.api.tasks.UntrackedTask;

/** Prints the findings of all projects and writes their report. It runs after every test task. */
@UntrackedTask(because = "It prints the findings")
public abstract class ReportTask extends ResultsTask {
  /** Creates the task. */
  public ReportTask() {}

  /** Returns the directory of the report. The default is {@code build/reports/redflag}. */
  @Internal
  public abstract DirectoryProperty getOutputDirectory();

  /** Returns the directories of the sources. */
  @Internal
  public abstract ListProperty<File> getSourceRoots();

  /** Returns the projects with tests of which this build runs none, or only some. */
  @Internal
  public abstract ListProperty<String> getUnchecked();

  /** Returns the paths of the scheduled tasks that have tests, by their result directories. */
  @Internal
  abstract MapProperty<File, String> getScheduled();

  /** Returns the command that repeats this build, and adds its races to the baseline. */
  @Internal
  abstract Property<String> getBaselineCommand();

  @Internal
  abstract Property<RunningBuild> getRunning();

  @Override
  void run(BuildResult earlier, ProjectSettings settings) throws BuildException {
    // A task whose tests have failed has skipped its last action.
    List<TestRun> failed = getRunning().get().steps.waiting();
    for (TestRun run : failed) {
      getRunning().get().steps.repeat(run, 0);
    }
    BuildResult found = failed.isEmpty() ? earlier : resultOf(getResults().get());
    getRunning().get().endInterimReports();
    List<String> unchecked = new ArrayList<>(getUnchecked().get());
    getScheduled().get().entrySet().stream()
        .filter(task -> !getReached().get().contains(task.getKey()))
        .forEach(task -> unchecked.add(task.getValue()));
    DeepBuild deep = getRunning().get().deep;
    if (deep != null) {
      deep.close();
    }
    BuildResult result = found.without(unchecked).with(getRunning().get().scan).withSteps(deep);
    List<Path> roots = getSourceRoots().get().stream().map(File::toPath).toList();
    Path root = settings.directories().get(settings.directories().size() - 1).toPath();
    Path directory = getOutputDirectory().get().getAsFile().toPath();
    if (deep != null) {
      getLogger()
          .lifecycle(
              "{}Redflag report: {}",
              result.writeAnswer(
                  deep, getRunning().get().commandFor("redflagScan"), directory, roots, root),
              directory.resolve(DeepBuild.KEPT).resolve("index.html").toUri());
      return;
    }
    List<GradleSuite> suites = new ArrayList<>();
    getScheduled()
        .get()
        .forEach((results, task) -> suites.add(getRunning().get().suiteOf(task, results.toPath())));
    Path page = result.writeReport(directory, roots, root, suites);
    if (result.isEmpty()) {
      getLogger().lifecycle("{}", result.withoutTests(page.toUri()));
      return;
    }
    String text =
        (settings.writingBaseline()
                ? result.list()
                : result.findings(new PrintedRaces(null))
                    + result.list()
                    + result.nextSteps(getBaselineCommand().get()))
            + result.summary()
            + "Redflag report: "
            + page.toUri();
    if (result.passes()) {
      getLogger().lifecycle("{}", text);
    } else {
      getLogger().error("{}", text);
    }
  }
}
