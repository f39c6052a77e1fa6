package dev.redflag.gradle;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildResult;
import dev.redflag.build.DeepBuild;
import java.io.File;
import org.gradle.api.file.ConfigurableFileCollection;
import org.gradle.api.provider.ListProperty;
import org.gradle.api.provider.Property;
import org.gradle.api.tasks.InputFiles;
import org.gradle.api.tasks.Internal;
import org.gradle.api.tasks.UntrackedTask;

/**
 * Looks for bugs in every way that fits the projects. After the tests have run, it scans the
 * classes, and repeats the safe tests with rehearsals, as twins and under many schedules.
 */
@UntrackedTask(because = "It repeats the tests")
public abstract class DeepTask extends ResultsTask {
  /** Creates the task. */
  public DeepTask() {}

  @InputFiles
  abstract ConfigurableFileCollection getClasses();

  @InputFiles
  abstract ConfigurableFileCollection getClasspath();

  @Internal
  abstract ListProperty<ProjectSettings> getScanned();

  @Internal
  abstract Property<RunningBuild> getRunning();

  void scanLike(ScanTask scan) {
    getClasses().from(scan.getClasses());
    getClasspath().from(scan.getClasspath());
    getScanned().set(scan.getSettings());
  }

  @Override
  void run(BuildResult ordinary, ProjectSettings settings) throws BuildException {
    DeepBuild deep = getRunning().get().deepSearch(settings);
    deep.run().addCompilePath(getClasspath().getFiles().stream().map(File::toPath).toList());
    deep.execute(() -> ScanTask.scanOf(getClasses(), getClasspath(), getScanned().get(), deep));
    deep.check(ordinary.withSteps(deep), !settings.writingBaseline());
  }
}
