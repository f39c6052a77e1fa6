package dev.redflag.gradle;

import dev.redflag.build.CommandProperties;
import dev.redflag.build.TestOnlyModules;
import dev.redflag.text.ShellWords;
import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.gradle.StartParameter;
import org.gradle.api.Project;
import org.gradle.api.Task;
import org.gradle.api.artifacts.Configuration;
import org.gradle.api.artifacts.ProjectDependency;
import org.gradle.api.execution.TaskExecutionGraph;
import org.gradle.api.file.Directory;
import org.gradle.api.provider.ListProperty;
import org.gradle.api.provider.MapProperty;
import org.gradle.api.provider.Property;
import org.gradle.api.provider.Provider;
import org.gradle.api.reporting.Reporting;
import org.gradle.api.tasks.SourceSet;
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
      ListProperty<String> testHelpers,
      TaskProvider<CheckTask> check,
      TaskProvider<CheckTask> verdict) {}

  private final Project owner;
  private final Provider<ReachedTests> reached;
  private final Provider<RunningBuild> running;
  private final MapProperty<File, String> outputs;
  private final MapProperty<String, Boolean> testTasks;
  private final TaskProvider<ReportTask> writeReport;
  private final TaskProvider<Task> report;
  private final TaskProvider<BaselineTask> baseline;
  private final TaskProvider<ScanTask> scan;
  private final TaskProvider<DeepTask> deep;
  private final List<Member> members = new ArrayList<>();

  CheckedProjects(Project owner) {
    this.owner = owner;
    outputs = owner.getObjects().mapProperty(File.class, String.class);
    testTasks = owner.getObjects().mapProperty(String.class, Boolean.class);
    Invocation invocation = new Invocation(owner.getGradle());
    reached =
        owner
            .getGradle()
            .getSharedServices()
            .registerIfAbsent("redflag" + owner.getPath(), ReachedTests.class, spec -> {});
    // A finalizer that depended on the tests would not run when one of them fails.
    writeReport = owner.getTasks().register("redflagWriteReport", ReportTask.class);
    writeReport.configure(
        task ->
            task.getOutputDirectory()
                .convention(owner.getLayout().getBuildDirectory().dir("reports/redflag")));
    running =
        owner
            .getGradle()
            .getSharedServices()
            .registerIfAbsent(
                "redflagRunning" + owner.getPath(),
                RunningBuild.class,
                spec -> {
                  spec.getParameters()
                      .getReport()
                      .set(owner.provider(() -> writeReport.get().getOutputDirectory().get()));
                  spec.getParameters().getCommand().set(invocation.withoutTasks());
                  spec.getParameters().getTestFilters().set(invocation.testFilters());
                  spec.getParameters().getMayPublish().set(invocation.mayPublish());
                  spec.getParameters().getTestTasks().set(testTasks);
                });
    writeReport.configure(
        task -> {
          task.usesService(running);
          task.getRunning().set(running);
          task.getBaselineCommand().set(baselineCommand(owner.getGradle().getStartParameter()));
        });
    report = owner.getTasks().register("redflagReport");
    describe(report, "Runs the tests and writes the report of their data races.");
    report.configure(task -> task.dependsOn(writeReport));
    baseline = owner.getTasks().register("redflagBaseline", BaselineTask.class);
    describe(baseline, "Runs the tests and adds their data races to the baseline.");
    baseline.configure(
        task -> {
          task.mustRunAfter(writeReport);
          task.usesService(running);
          task.getRunning().set(running);
        });
    scan = owner.getTasks().register("redflagScan", ScanTask.class);
    describe(scan, "Lists the likely data races in the main classes, without running them.");
    scan.configure(
        task -> {
          task.finalizedBy(writeReport);
          task.usesService(running);
          task.getRunning().set(running);
        });
    deep = owner.getTasks().register("redflagDeep", DeepTask.class);
    describe(deep, "Looks for concurrency bugs in every way that fits the projects.");
    deep.configure(
        task -> {
          task.finalizedBy(writeReport);
          task.usesService(running);
          task.getRunning().set(running);
          task.scanLike(scan.get());
        });
    writeReport.configure(task -> task.mustRunAfter(deep));
    owner.getGradle().getTaskGraph().whenReady(this::configure);
  }

  private static String baselineCommand(StartParameter start) {
    Map<String, String> system = new HashMap<>(start.getSystemPropertiesArgs());
    system.keySet().removeIf(name -> !name.startsWith("redflag."));
    List<String> words = new ArrayList<>(List.of("gradle", "redflagBaseline"));
    words.addAll(CommandProperties.of("-P", start.getProjectProperties()));
    words.addAll(CommandProperties.of("-D", system));
    return ShellWords.join(words);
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
    settings.convention(
        project.provider(() -> ProjectSettings.of(project, extension, false, false)));
    ListProperty<String> testHelpers = project.getObjects().listProperty(String.class);
    TaskCollection<Test> tests = project.getTasks().withType(Test.class);
    tests.configureEach(
        test -> {
          AgentArguments arguments =
              new AgentArguments(settings, resultsOf(project, test), outputs, testHelpers, running);
          test.usesService(running);
          test.getJvmArgumentProviders().add(arguments);
          test.doFirst("redflag", new AgentArguments.Prepare(arguments));
          test.doLast("redflag", new AgentArguments.Repeat(arguments));
          test.finalizedBy(writeReport);
          test.shouldRunAfter(scan);
        });
    TaskCollection<Test> standard = tests.matching(test -> test.getName().equals("test"));
    TaskProvider<CheckTask> check = project.getTasks().register("redflagCheck", CheckTask.class);
    describe(check, "Runs the tests and fails on a new data race.");
    // A test task may depend on the task check of any project, so redflagCheck cannot wait for all
    // of them. It judges the task test, and a finalizer judges the others.
    TaskProvider<CheckTask> verdict =
        project.getTasks().register("redflagVerdict", CheckTask.class);
    verdict.configure(task -> task.mustRunAfter(tests, writeReport));
    Callable<Object> gate = () -> settings.get().failsOnCandidates() ? scan : List.of();
    check.configure(task -> task.dependsOn(standard, gate).finalizedBy(verdict));
    if (isCheckRequested(project)) {
      verdict.configure(task -> task.dependsOn(tests));
    }
    writeReport.configure(task -> task.mustRunAfter(tests));
    report.configure(task -> task.dependsOn(tests));
    baseline.configure(task -> task.dependsOn(tests));
    deep.configure(task -> task.dependsOn(standard).mustRunAfter(tests));
    project
        .getPlugins()
        .withType(
            LifecycleBasePlugin.class,
            plugin ->
                project
                    .getTasks()
                    .named(LifecycleBasePlugin.CHECK_TASK_NAME)
                    .configure(task -> task.dependsOn(check)));
    scan.configure(task -> task.add(project, settings));
    members.add(new Member(project, extension, settings, testHelpers, check, verdict));
  }

  /** The task check must not start test tasks that the build has not wired to it. */
  private static boolean isCheckRequested(Project project) {
    return project.getGradle().getStartParameter().getTaskNames().stream()
        .anyMatch(
            name ->
                name.matches("(.*:)?r[a-z]*C[a-z]*")
                    && "redflagCheck"
                        .matches(name.replaceAll(".*:", "").replace("C", "[a-z]*C") + "[a-z]*"));
  }

  private void collectOutputs(TaskExecutionGraph graph) {
    for (Project project : owner.getRootProject().getAllprojects()) {
      outputs.put(project.getLayout().getBuildDirectory().get().getAsFile(), project.getName());
    }
    for (Task task : graph.getAllTasks()) {
      if (task instanceof org.gradle.jvm.tasks.Jar jar) {
        outputs.put(jar.getArchiveFile().get().getAsFile(), task.getProject().getName());
      }
    }
  }

  private static boolean hasTests(Project project) {
    SourceSetContainer sets = project.getExtensions().findByType(SourceSetContainer.class);
    SourceSet test = sets == null ? null : sets.findByName(SourceSet.TEST_SOURCE_SET_NAME);
    return project.getTasks().withType(Test.class).stream().anyMatch(Task::getEnabled)
        && (test == null || !test.getAllSource().isEmpty());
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
    boolean isDeep = graph.hasTask(deep.get());
    collectOutputs(graph);
    boolean filtered =
        owner.getGradle().getStartParameter().getTaskNames().stream()
            .anyMatch(word -> word.startsWith("--tests"));
    List<File> all = new ArrayList<>();
    List<File> sources = new ArrayList<>();
    for (Member member : members) {
      Project project = member.project();
      member
          .settings()
          .set(ProjectSettings.of(project, member.extension(), writingBaseline, isDeep));
      List<File> results = new ArrayList<>();
      for (Task task : graph.getAllTasks()) {
        if (task instanceof Test test && task.getProject().equals(project) && task.getEnabled()) {
          File directory = resultsOf(project, task).get().getAsFile();
          results.add(directory);
          if (!task.getName().equals("test") || hasTests(project)) {
            writeReport.get().getScheduled().put(directory, task.getPath());
          }
          task.usesService(reached);
          task.onlyIf(new ReachedTests.Note(reached, directory));
          if (writingBaseline) {
            task.doNotTrackState("Each run can add races to the baseline");
          }
          testTasks.put(test.getPath(), isDeep && hasServers(test));
          if (isDeep) {
            prepareForDeep(test);
          }
        }
      }
      member.testHelpers().set(testHelpersOf(project));
      for (TaskProvider<CheckTask> check : List.of(member.check(), member.verdict())) {
        check.get().getMayPublish().set(new Invocation(owner.getGradle()).mayPublish());
      }
      all.addAll(results);
      sources.addAll(sourcesOf(project));
      Map<Boolean, List<File>> byStandard =
          results.stream()
              .collect(Collectors.partitioningBy(file -> file.getName().equals("test")));
      feed(member.check().get(), member, byStandard.getOrDefault(true, List.of()));
      feed(member.verdict().get(), member, byStandard.getOrDefault(false, List.of()));
      if ((results.isEmpty() || filtered) && !member.settings().get().skip() && hasTests(project)) {
        writeReport.get().getUnchecked().add(project.getName());
      }
    }

    sources.add(owner.getProjectDir());
    members.forEach(member -> member.verdict().get().getAllResults().set(all));
    feed(baseline.get(), members.get(0), all);
    feed(deep.get(), members.get(0), all);
    feed(writeReport.get(), members.get(0), all);
    writeReport.get().getSourceRoots().addAll(sources);
  }

  private void prepareForDeep(Test test) {
    test.doNotTrackState("A deep search must see the tests run");
    if (new Invocation(owner.getGradle()).isOnlyForRedflag()) {
      test.setIgnoreFailures(true); // The answer names the tests that have failed.
    }
  }

  private static boolean hasServers(Test test) {
    return test.getFinalizedBy().getDependencies(test).stream()
        .anyMatch(next -> !(next instanceof ResultsTask) && !(next instanceof Reporting));
  }

  /**
   * Returns the names of the projects that only tests use. A project without main code tests what
   * it uses.
   */
  private static Set<String> testHelpersOf(Project tested) {
    SourceSetContainer sets = tested.getExtensions().findByType(SourceSetContainer.class);
    SourceSet main = sets == null ? null : sets.findByName(SourceSet.MAIN_SOURCE_SET_NAME);
    if (main == null || main.getAllSource().getSrcDirs().stream().noneMatch(File::exists)) {
      return Set.of();
    }
    Map<String, List<TestOnlyModules.Use>> uses = new HashMap<>();
    for (Project project : tested.getRootProject().getAllprojects()) {
      List<TestOnlyModules.Use> own = new ArrayList<>();
      for (Configuration scope : List.copyOf(project.getConfigurations())) {
        boolean isTest = scope.getName().toLowerCase(Locale.ROOT).contains("test");
        scope
            .getDependencies()
            .withType(ProjectDependency.class)
            .forEach(other -> own.add(new TestOnlyModules.Use(other.getName(), isTest)));
      }
      uses.put(project.getName(), own);
    }
    return TestOnlyModules.of(tested.getName(), uses);
  }

  private void feed(ResultsTask task, Member member, List<File> results) {
    task.usesService(reached);
    task.getReached().set(reached);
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
