package dev.redflag.gradle;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildResult;
import dev.redflag.build.BuildScan;
import dev.redflag.build.DeepBuild;
import dev.redflag.build.StepsOfBuild;
import dev.redflag.build.TestRun;
import dev.redflag.report.session.InterimReports;
import dev.redflag.text.ShellWords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.gradle.api.file.DirectoryProperty;
import org.gradle.api.logging.Logging;
import org.gradle.api.provider.ListProperty;
import org.gradle.api.provider.MapProperty;
import org.gradle.api.provider.Property;
import org.gradle.api.services.BuildService;
import org.gradle.api.services.BuildServiceParameters;
import org.jspecify.annotations.Nullable;

/**
 * What the test tasks of one build share while they run: their repetitions, and an interim report.
 */
public abstract class RunningBuild implements BuildService<RunningBuild.Parameters>, AutoCloseable {
  /** The values that are known when the task graph is ready. */
  public interface Parameters extends BuildServiceParameters {
    /** Returns the directory of the report. */
    DirectoryProperty getReport();

    /** Returns the build's command without its tasks. */
    ListProperty<String> getCommand();

    /** The patterns of the option {@code --tests}. */
    ListProperty<String> getTestFilters();

    /** Returns whether a task may publish what the tests have passed. */
    Property<Boolean> getMayPublish();

    /** Returns the paths of the test tasks, each with whether another task stops its servers. */
    MapProperty<String, Boolean> getTestTasks();
  }

  @SuppressWarnings("this-escape") // The callback runs only after a test task has started.
  private final InterimReports interim = new InterimReports(this::writeInterim);

  final StepsOfBuild steps =
      new StepsOfBuild(line -> Logging.getLogger(RunningBuild.class).lifecycle("{}", line));
  private final List<TestRun> runs = new ArrayList<>();
  private @Nullable ProjectSettings settings;

  /** The result of the task {@code redflagScan}, once it has run. */
  volatile @Nullable BuildScan scan;

  /** The search of the task {@code redflagDeep}, from the first test on. */
  volatile @Nullable DeepBuild deep;

  private volatile boolean hasEnded;

  /** Creates the service. */
  public RunningBuild() {}

  /** Reports that a test task starts. The first one removes what an earlier build has left. */
  void onStart(String task, TestRun run, ProjectSettings ofTask) throws BuildException {
    synchronized (this) {
      if (settings == null) {
        settings = ofTask;

        BuildResult.deleteReport(report());
      }
      runs.add(run);
    }
    steps.add(run, ofTask.options());
    if (ofTask.deep()) {
      deepSearch(ofTask).add(suiteOf(task, run.directory()));
      interim.writeRegularly(this::close);
    }
    interim.watch(run.directory());
  }

  /** Reports that the ordinary run of a test task has ended. */
  void onEnd(String task, TestRun run) throws BuildException {
    Map<String, Boolean> tasks = getParameters().getTestTasks().get();
    int later;
    synchronized (this) {
      later = Math.max(0, tasks.size() - runs.size());
    }
    steps.repeat(run, later);
    DeepBuild search = deep;
    if (search != null) {
      search.onEnd(run.directory(), tasks.getOrDefault(task, false), later);
    }
  }

  boolean mayPublish() {
    return getParameters().getMayPublish().get();
  }

  /** Returns the command of this build for one task. */
  String commandFor(String task) {
    List<String> words = new ArrayList<>(getParameters().getCommand().get());
    words.add(1, task);
    return ShellWords.join(words);
  }

  /** Returns the tests of a task, given the directory of its results. */
  GradleSuite suiteOf(String task, Path directory) {
    return new GradleSuite(
        task,
        directory,
        getParameters().getCommand().get(),
        getParameters().getTestFilters().get(),
        mayPublish());
  }

  /** Returns the deep search, and starts it on the first call. */
  synchronized DeepBuild deepSearch(ProjectSettings first) throws BuildException {
    DeepBuild search = deep;
    if (search == null) {
      search =
          new DeepBuild(
              first.options(), line -> Logging.getLogger(RunningBuild.class).lifecycle("{}", line));
      deep = search;
    }
    return search;
  }

  private Path report() {
    return getParameters().getReport().get().getAsFile().toPath();
  }

  private synchronized void writeInterim() {
    ProjectSettings first = Objects.requireNonNull(settings);
    Path root = first.directories().get(first.directories().size() - 1).toPath();
    try {
      BuildResult.of(runs, first.options())
          .withSteps(deep)
          .unfinished()
          .writeReport(report(), List.of(root), root);
    } catch (BuildException e) {
      // The final report meets the same problem, and fails the build.
    }
  }

  /** Ends the interim reports, because the final one follows. */
  void endInterimReports() {
    hasEnded = true;
    interim.close();
  }

  /** Writes what a deep search has found if the build was cancelled before its report. */
  @Override
  public void close() {
    boolean wasCancelled = !hasEnded;
    steps.close();
    endInterimReports();
    DeepBuild search = deep;
    if (search != null) {
      search.close();
    }
    if (wasCancelled && search != null && settings != null) {
      writeInterim();
    }
  }
}
