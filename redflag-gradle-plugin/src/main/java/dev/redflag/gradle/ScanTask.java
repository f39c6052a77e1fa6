package dev.redflag.gradle;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildScan;
import dev.redflag.build.DeepBuild;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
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
import org.jspecify.annotations.Nullable;

/** Lists the likely races in the main classes of all projects, without running them. */
@UntrackedTask(because = "It prints the candidates")
public abstract class ScanTask extends DefaultTask {
  /** Creates the task. */
  public ScanTask() {}

  /** Returns the class directories and jars. The default is the output of each main source set. */
  @InputFiles
  public abstract ConfigurableFileCollection getClasses();

  /** Returns the dependencies, of which only annotations and supertypes are read. */
  @InputFiles
  public abstract ConfigurableFileCollection getClasspath();

  @Internal
  abstract ListProperty<ProjectSettings> getSettings();

  @Internal
  abstract Property<RunningBuild> getRunning();

  void add(Project project, Property<ProjectSettings> settings) {
    getSettings().add(settings);
    getClasses().from(ofMain(project, settings, SourceSet::getOutput));
    getClasspath().from(ofMain(project, settings, SourceSet::getCompileClasspath));
  }

  private static Callable<Object> ofMain(
      Project project, Property<ProjectSettings> settings, Function<SourceSet, Object> files) {
    return () -> {
      SourceSetContainer sets = project.getExtensions().findByType(SourceSetContainer.class);
      SourceSet main = sets == null ? null : sets.findByName(SourceSet.MAIN_SOURCE_SET_NAME);
      return (main == null || settings.get().skip()) ? List.of() : files.apply(main);
    };
  }

  /**
   * Gradle has built all of these, so a missing directory belongs to a language without sources.
   */
  private static List<Path> existing(ConfigurableFileCollection files) {
    return files.getFiles().stream().filter(File::exists).map(File::toPath).toList();
  }

  static BuildScan scanOf(
      ConfigurableFileCollection classes,
      ConfigurableFileCollection classPath,
      List<ProjectSettings> projects,
      @Nullable DeepBuild deep)
      throws BuildException {
    return new BuildScan(
        existing(classes),
        existing(classPath),
        projects.stream().filter(project -> !project.skip()).map(ProjectSettings::options).toList(),
        deep);
  }

  /** Scans the classes, and prints the candidates. */
  @TaskAction
  public void scan() {
    if (getSettings().get().stream().allMatch(ProjectSettings::skip)) {
      return;
    }
    try {
      BuildScan scan = scanOf(getClasses(), getClasspath(), getSettings().get(), null);
      getRunning().get().scan = scan;
      getLogger().lifecycle("{}", scan.text().stripTrailing());
      scan.check();
    } catch (BuildException e) {
      throw ProjectSettings.failure(e);
    }
  }
}
