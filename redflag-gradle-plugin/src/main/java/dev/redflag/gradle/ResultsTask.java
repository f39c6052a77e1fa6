package dev.redflag.gradle;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildResult;
import dev.redflag.build.TestRun;
import java.io.File;
import java.util.Collection;
import java.util.List;
import org.gradle.api.DefaultTask;
import org.gradle.api.provider.ListProperty;
import org.gradle.api.provider.Property;
import org.gradle.api.tasks.Internal;
import org.gradle.api.tasks.TaskAction;
import org.gradle.api.tasks.UntrackedTask;

/** A task that reads the findings of test tasks. It always runs, so that it always prints them. */
@UntrackedTask(because = "It prints the findings")
public abstract class ResultsTask extends DefaultTask {
  /** Creates the task. */
  protected ResultsTask() {}

  @Internal
  abstract Property<ProjectSettings> getSettings();

  /** Returns the result directories of the test tasks that are part of this build. */
  @Internal
  public abstract ListProperty<File> getResults();

  @Internal
  abstract Property<ReachedTests> getReached();

  /** Reads the findings, and does the task's work. */
  @TaskAction
  public void read() {
    ProjectSettings settings = getSettings().get();
    if (settings.skip()) {
      return;
    }
    try {
      run(resultOf(getResults().get()), settings);
    } catch (BuildException e) {
      throw ProjectSettings.failure(e);
    }
  }

  BuildResult resultOf(Collection<File> directories) throws BuildException {
    List<TestRun> runs =
        directories.stream()
            .filter(getReached().get()::contains)
            .map(directory -> new TestRun(directory.toPath()))
            .toList();
    return BuildResult.of(runs, getSettings().get().options());
  }

  abstract void run(BuildResult result, ProjectSettings settings) throws BuildException;
}
