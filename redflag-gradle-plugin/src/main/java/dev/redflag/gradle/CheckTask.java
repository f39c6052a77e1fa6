package dev.redflag.gradle;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildResult;
import java.io.File;
import org.gradle.api.provider.ListProperty;
import org.gradle.api.provider.Property;
import org.gradle.api.tasks.Internal;
import org.gradle.api.tasks.UntrackedTask;

/** Fails the build on a new race, and if the project's tests ran without being checked. */
@UntrackedTask(because = "It has no outputs")
public abstract class CheckTask extends ResultsTask {
  /** Creates the task. */
  public CheckTask() {}

  /** Returns the result directories of all projects. One of them must have a checked class. */
  @Internal
  public abstract ListProperty<File> getAllResults();

  @Internal
  abstract Property<Boolean> getMayPublish();

  @Override
  void run(BuildResult result, ProjectSettings settings) throws BuildException {
    if (settings.deep() && !getMayPublish().get()) {
      return; // The task redflagDeep judges all results together.
    }
    result.check(!settings.writingBaseline(), true);
    if (!getAllResults().get().isEmpty()) {
      resultOf(getAllResults().get()).requireCheckedClass();
    }
  }
}
