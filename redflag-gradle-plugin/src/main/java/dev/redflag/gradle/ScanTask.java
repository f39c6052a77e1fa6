package dev.redflag.gradle;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import dev.redflag.build.BuildScan;
import java.io.File;
import java.util.List;
import java.util.concurrent.Callable;
import org.gradle.api.DefaultTask;
import org.gradle.api.Project;
import org.gradle.api.file.ConfigurableFileCollection;
import org.gradle.api.provider.ListProperty;
import org.gradle.api.provider.Property;
import org.gradle.api.tasks.InputFiles;
import org.gradle.api.tasks.Internal;
import org.gradle.api.tasks.SourceSet;
import org.gradle.api.tasks.SourceSetContainer;
import org.gradle.api.tasks.TaskAction;
import org.gradle.api.tasks.UntrackedTask;

/** Lists the likely races in the main classes of all projects, without running them. */
@UntrackedTask(because = "It prints the candidates")
public abstract class ScanTask extends DefaultTask {
  /** Creates the task. */
  public ScanTask() {}

  /** Returns the class directories and jars. The default is the output of each main source set. */
  @InputFiles
  public abstract ConfigurableFileCollection getClasses();

  @Internal
  abstract ListProperty<ProjectSettings> getSettings();

  @Internal
  abstract Property<RunningBuild> getRunning();

  void add(Project project, Property<ProjectSettings> settings) {
    getSettings().add(settings);
    Callable<Object> output =
        () -> {
          SourceSetContainer sets = project.getExtensions().findByType(SourceSetContainer.class);
          SourceSet main = sets == null ? null : sets.findByName(SourceSet.MAIN_SOURCE_SET_NAME);
          return (main == null || settings.get().skip()) ? List.of() : main.getOutput();
        };
    getClasses().from(output);
  }

  /** Scans the classes, and prints the candidates. */
  @TaskAction
  public void scan() {
    List<BuildOptions> options =
        getSettings().get().stream()
            .filter(settings -> !settings.skip())
            .map(ProjectSettings::options)
            .toList();
    if (options.isEmpty()) {
      return;
    }
    try {
      BuildScan scan =
          new BuildScan(getClasses().getFiles().stream().map(File::toPath).toList(), options);
      getRunning().get().scan = scan;
      getLogger().lifecycle("{}", scan.text().stripTrailing());
      scan.check();
    } catch (BuildException e) {
      throw ProjectSettings.failure(e);
    }
  }
}
