package dev.redflag.gradle;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import org.gradle.api.Project;
import org.gradle.api.Task;
import org.gradle.api.execution.TaskExecutionGraph;
import org.gradle.api.file.Directory;
import org.gradle.api.provider.Property;
import org.gradle.api.provider.Provider;
import org.gradle.api.tasks.SourceSetContainer;
import org.gradle.api.tasks.TaskCollection;
import org.gradle.api.tasks.TaskProvider;
import org.gradle.api.tasks.testing.Test;
import org.gradle.language.base.plugins.LifecycleBasePlugin;

/**
 * Connects the tasks of the projects that share one report.
 *
 * <p>The tasks get their values when the task graph is ready. Only then is it known which test
 * tasks run, so that old results of other test tasks can be left out, and whether the build writes
 * the baseline.
 */
final class CheckedProjects {
  private record Member(
      Project project,
      RedflagExtension extension,
      Property<ProjectSettings> settings,
      TaskProvider<CheckTask> check) {}

  private final Project owner;
  private final TaskProvider<ReportTask> writeReport;
  private final TaskProvider<Task> report;
  private final TaskProvider<BaselineTask> baseline;
  private final List<Member> members = new ArrayList<>();

  CheckedProjects(Project owner) {
    this.owner = owner;
    // A finalizer that depended on the tests would not run when one of them fails.
    writeReport = owner.getTasks().register("redflagWriteReport", ReportTask.class);
    writeReport.configure(
        task ->
            task.getOutputDirectory()
                .convention(owner.getLayout().getBuildDirectory().dir("reports/redflag")));
    report = owner.getTasks().register("redflagReport");
    describe(report, "Runs the tests and writes the report of their data races.");
    report.configure(task -> task.dependsOn(writeReport));
    baseline = owner.getTasks().register("redflagBaseline", BaselineTask.class);
    describe(baseline, "Runs the tests and adds their data races to the baseline.");
    baseline.configure(task -> task.mustRunAfter(writeReport));
    owner.getGradle().getTaskGraph().whenReady(this::configure);
  }

  private static void describe(TaskProvider<? extends Task> provider, String description) {
    provider.configure(
        task -> {
          task.setGroup(LifecycleBasePlugin.VERIFICATION_GROUP);
          task.setDescription(description);
        });
  }

  void add(Project project, RedflagExtension extension) {
    Property<ProjectSettings> settings = project.getObjects().property(ProjectSettings.class);
    settings.convention(project.provider(() -> ProjectSettings.of(project, extension, false)));
    TaskCollection<Test> tests = project.getTasks().withType(Test.class);
    tests.configureEach(
        test -> {
          AgentArguments arguments = new AgentArguments(settings, resultsOf(project, test));
          test.getJvmArgumentProviders().add(arguments);
          test.doFirst("redflag", new AgentArguments.Prepare(arguments));
          test.finalizedBy(writeReport);
        });
    TaskCollection<Test> standard = tests.matching(test -> test.getName().equals("test"));
    TaskProvider<CheckTask> check = project.getTasks().register("redflagCheck", CheckTask.class);
    describe(check, "Runs the tests and fails on a new data race.");
    check.configure(task -> task.dependsOn(standard).mustRunAfter(tests, writeReport));
    writeReport.configure(task -> task.mustRunAfter(tests));
    report.configure(task -> task.dependsOn(standard));
    baseline.configure(task -> task.dependsOn(standard).mustRunAfter(tests));
    project
        .getPlugins()
        .withType(
            LifecycleBasePlugin.class,
            plugin ->
                project
                    .getTasks()
                    .named(LifecycleBasePlugin.CHECK_TASK_NAME)
                    .configure(task -> task.dependsOn(check)));
    members.add(new Member(project, extension, settings, check));
  }

  private static Provider<Directory> resultsOf(Project project, Task test) {
    return project.getLayout().getBuildDirectory().dir("redflag/" + test.getName());
  }

  private void configure(TaskExecutionGraph graph) {
    if (graph.getAllTasks().stream()
        .noneMatch(task -> task instanceof Test || task instanceof ResultsTask)) {
      return;
    }
    boolean writingBaseline = graph.hasTask(baseline.get());
    List<File> all = new ArrayList<>();
    List<File> sources = new ArrayList<>();
    for (Member member : members) {
      Project project = member.project();
      member.settings().set(ProjectSettings.of(project, member.extension(), writingBaseline));
      List<File> results = new ArrayList<>();
      for (Task task : graph.getAllTasks()) {
        if (task instanceof Test && task.getProject().equals(project) && task.getEnabled()) {
          results.add(resultsOf(project, task).get().getAsFile());
          if (writingBaseline) {
            task.doNotTrackState("Each run can add races to the baseline");
          }
        }
      }
      all.addAll(results);
      sources.addAll(sourcesOf(project));
      member.check().configure(task -> feed(task, member, results));
    }
    sources.add(owner.getProjectDir());
    members.forEach(member -> member.check().configure(task -> task.getAllResults().set(all)));
    feed(baseline.get(), members.get(0), all);
    feed(writeReport.get(), members.get(0), all);
    writeReport.get().getSourceRoots().addAll(sources);
  }

  private static void feed(ResultsTask task, Member member, List<File> results) {
    task.getSettings().set(member.settings());
    task.getResults().set(results);
  }

  private static List<File> sourcesOf(Project project) {
    List<File> directories = new ArrayList<>();
    SourceSetContainer sourceSets = project.getExtensions().findByType(SourceSetContainer.class);
    if (sourceSets != null) {
      sourceSets.forEach(sourceSet -> directories.addAll(sourceSet.getAllSource().getSrcDirs()));
    }
    return directories;
  }
}
