package dev.redflag.gradle;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildResult;
import org.gradle.api.provider.Property;
import org.gradle.api.tasks.Internal;
import org.gradle.api.tasks.UntrackedTask;

/** Adds the races of this build to the baseline, so that only new races fail later builds. */
@UntrackedTask(because = "It changes a file in the sources")
public abstract class BaselineTask extends ResultsTask {
  /** Creates the task. */
  public BaselineTask() {}

  @Internal
  abstract Property<RunningBuild> getRunning();

  @Override
  void run(BuildResult result, ProjectSettings settings) throws BuildException {
    RunningBuild build = getRunning().get();
    getLogger().lifecycle("{}", result.with(build.scan).withSteps(build.deep).extendBaseline());
  }
}
