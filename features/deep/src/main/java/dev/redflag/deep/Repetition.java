package dev.redflag.deep;

import dev.redflag.agent.mode.frameworks.adapter.Framework;
import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.analysis.file.Directories;
import dev.redflag.analysis.file.ProcessTree;
import dev.redflag.analysis.file.ShutdownHook;
import dev.redflag.analysis.run.Sharing;
import dev.redflag.analysis.run.Tool;
import dev.redflag.repeat.guard.BuildFiles;
import dev.redflag.repeat.guard.Undo;
import dev.redflag.repeat.launch.TestSelection;
import dev.redflag.repeat.record.RecordedJvm;
import dev.redflag.repeat.record.TestLog;
import dev.redflag.repeat.record.TestPlan;
import dev.redflag.report.session.SessionFolder;
import dev.redflag.text.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One JVM that repeats tests in one pass for each of its steps, with a private directory of its
 * own.
 */
final class Repetition implements AutoCloseable {
  /** After its time, a test may continue this long, plus a multiple of its ordinary time. */
  private static final long GRACE_MILLIS = 30_000;

  private static final int GRACE_FACTOR = 5;

  /** The time in which a JVM ends by itself after the grace period, with its report. */
  private static final long END_MILLIS = 30_000;

  /** A test may wait at one line this long, plus a multiple of its ordinary time. */
  private static final long PATIENCE_MILLIS = 15_000;

  /** The total of a longer search, in which only the time of each test is to count. */
  private static final String NO_TOTAL = "1000h";

  /** Starts the JVM of a repetition. */
  interface Starter {
    /**
     * Returns the process, given the directory with its options and its plan, and the file for its
     * output unless that is the console.
     */
    Process start(RecordedJvm jvm, Path session, @Nullable Path log) throws IOException;
  }

  static final Starter JVM =
      (jvm, session, log) -> {
        ProcessBuilder builder = jvm.builderFor(session);
        if (log == null) {
          builder.inheritIO().redirectInput(ProcessBuilder.Redirect.PIPE);
        } else {
          builder
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        }
        Process process = builder.start();
        process.getOutputStream().close();
        return process;
      };

  /** The first step. */
  final DeepStep step;

  final OrdinaryRun origin;

  /** By task, the time after which its tests do not start. */
  final Map<ClassTask, Long> lastStarts;

  private final long graceMillis;
  final TestClass.Launch launch;
  final boolean isInPlace;

  private final Map<DeepStep, Map<String, Long>> tests = new EnumMap<>(DeepStep.class);
  private final SessionFolder session;
  private final long end;
  private final Map<Path, Path> copies;
  private volatile @Nullable Process process;
  private volatile boolean isCancelled;

  /** Guarded by this object. */
  private final Set<Path> restored = new HashSet<>();

  /**
   * Writes the options and the plan.
   *
   * @param lastStarts the tasks in their order, all of one launch; those of one step are adjacent
   * @param deadline when the time of all steps ends
   * @param copies by directory or jar of the project, the one to use instead
   */
  Repetition(Map<ClassTask, Long> lastStarts, long deadline, Map<Path, Path> copies)
      throws IOException, OptionException {
    this.copies = copies;
    ClassTask first = lastStarts.keySet().iterator().next();
    this.step = first.step;
    this.launch = first.type.launch;
    this.isInPlace = first.isInPlace;
    this.origin = launch.origin();
    this.lastStarts = lastStarts;
    lastStarts.forEach(
        (task, time) -> {
          Map<String, Long> ofStep = tests.computeIfAbsent(task.step, key -> new TreeMap<>());
          task.waiting.forEach(test -> ofStep.put(test, time));
        });
    List<TestClass> classes = classesOf(steps());
    this.graceMillis =
        GRACE_MILLIS
            + GRACE_FACTOR
                * classes.stream()
                    .mapToLong(type -> type.longestSetUp + Collections.max(type.tests.values()))
                    .max()
                    .orElse(0);
    long lastStart = Collections.max(lastStarts.values());
    this.end =
        Math.min(
                deadline,
                Math.max(lastStart, System.currentTimeMillis() + first.type.startMillis()))
            + graceMillis;
    this.session = SessionFolder.create();
    writeOptions(lastStart - System.currentTimeMillis() - first.type.startMillis());
    planOf(steps(), Math.min(deadline, end - graceMillis + GRACE_MILLIS)).writeTo(session.path());
  }

  /** Returns false if twins only use the cheaper options of the rehearsals before them. */
  boolean checksAll() {
    return steps().size() == 1 || origin.startsOnce(launch);
  }

  /** The order of the tasks matters only if the time may end before them. */
  private List<TestClass> classesOf(List<DeepStep> steps) {
    return lastStarts.keySet().stream()
        .filter(task -> steps.contains(task.step))
        .map(task -> task.type)
        .distinct()
        .sorted(Comparator.comparingInt(type -> origin.hasTotal() ? 0 : type.position))
        .toList();
  }

  private void writeOptions(long millis) throws IOException, OptionException {
    DeepStep lead =
        (checksAll() && steps().stream().anyMatch(DeepStep::runsTwins)) ? DeepStep.TWINS : step;
    Map<Option, String> options = lead.optionsFrom(origin.options, origin.isDeep);
    steps().forEach(each -> options.put(each.option, "true"));
    if (step == DeepStep.EXPLORATION) {
      if (isInPlace) {
        options.put(Option.IN_PLACE, "true");
      }
      if (origin.hasTotal()) {
        divideTime(options, millis);
      }
    }
    // The ordinary run has written the files of these names.
    for (Option output : List.of(Option.SESSION, Option.RECORD)) {
      options.computeIfPresent(
          output,
          (key, name) -> name.contains("%p") ? name : name.replaceFirst("(\\.\\w+)?$", ".%p$1"));
    }
    if (!origin.isDeep
        && options.containsKey(Option.SESSION)
        && !origin.options.getOrDefault(Option.SESSION, "").contains("%p")) {
      options.remove(Option.SESSION); // It gets the results of all JVMs at the end.
    }
    Path directory = session.path();
    options.put(Option.DEEP, directory.toString());
    OptionReader.writeSession(options, directory);
    BuildFiles.copyRecord(origin.logs, directory);
    BuildLayout layout = BuildLayout.read(origin.suite.directory());
    List<BuildLayout.Output> outputs = new ArrayList<>(layout.outputs());
    if (!outputs.isEmpty()) {
      copies.values().forEach(copy -> outputs.add(new BuildLayout.Output(copy, null, false)));
    }
    // The console has shown the races of the ordinary run.
    new BuildLayout(outputs, origin.suite.log() == null ? layout.shared() : directory)
        .writeTo(directory);
  }

  /** Gives each search an equal part of some time, within the limits that are worthwhile. */
  private void divideTime(Map<Option, String> options, long millis) {
    List<ClassTask> tasks = List.copyOf(lastStarts.keySet());
    int searches = tasks.get(0).searches;
    options.putIfAbsent(Option.FOR, TimePlan.searchMillis(tasks, millis) / 1_000 + "s");
    options.put(Option.TOTAL, searches > 0 ? NO_TOTAL : Math.max(1, millis / 1_000) + "s");
    // The same seed would only repeat the schedules of the earlier search.
    options.computeIfPresent(
        Option.SEED, (key, seed) -> Long.toString(Long.parseLong(seed) ^ searches));
  }

  /** Returns the plan of the first of some steps, which holds those of the others. */
  private TestPlan planOf(List<DeepStep> steps, long deadline) {
    DeepStep pass = steps.get(0);
    List<TestClass> classes = classesOf(List.of(pass));
    RecordedJvm jvm = origin.jvmOf(launch);
    Map<String, Long> patience = new TreeMap<>();
    long setUpPatience = 0;
    for (TestClass type : classes) {
      // Any test may now be the one that starts the application.
      long base = PATIENCE_MILLIS + 2 * type.coldSetUp;
      type.tests.forEach((test, millis) -> patience.put(test, base + GRACE_FACTOR * millis));
      setUpPatience = Math.max(setUpPatience, base + GRACE_FACTOR * type.millis());
    }
    TestSelection selection = origin.selections.of(launch, containersOf(classes, pass));
    return new TestPlan(
        withPrerequisites(pass),
        new TestPlan.Launch(
            launch.framework(),
            classes.stream().map(type -> type.engine).distinct().toList(),
            // Tests that run in parallel may race with each other, which a baseline must cover.
            (pass == DeepStep.RERUNS || launch.framework() != Framework.JUPITER)
                ? selection
                : selection.oneAtATime(),
            pass.turn(),
            pass == DeepStep.SHARING ? origin.guesses.classes() : Set.of(),
            origin.unguarded,
            jvm.properties(),
            deadline,
            end,
            patience,
            setUpPatience,
            steps.size() == 1 ? null : planOf(steps.subList(1, steps.size()), deadline)));
  }

  /** Returns the steps of this JVM, in their order. */
  List<DeepStep> steps() {
    return lastStarts.keySet().stream().map(task -> task.step).distinct().toList();
  }

  /** Returns the tests of a step, each with the time after which it does not start. */
  Map<String, Long> testsOf(DeepStep one) {
    return tests.getOrDefault(one, Map.of());
  }

  /** A test may start for as long as one that depends on it. */
  private Map<String, Long> withPrerequisites(DeepStep pass) {
    Map<String, Long> all = new TreeMap<>(testsOf(pass));
    // In place, no worker can repeat the sequential tests whose state a concurrent one needs.
    if (isInPlace) {
      lastStarts.forEach(
          (task, time) ->
              task.type.tests.keySet().stream()
                  .filter(
                      test -> !origin.threaded.contains(test) && !origin.leftOut.containsKey(test))
                  .forEach(test -> all.merge(test, time, Math::max)));
    }
    Map.copyOf(all)
        .forEach(
            (test, time) ->
                origin
                    .withPrerequisites(List.of(test))
                    .forEach(earlier -> all.merge(earlier, time, Math::max)));
    return all;
  }

  private List<String> containersOf(List<TestClass> classes, DeepStep pass) {
    return Stream.concat(
            classes.stream(),
            withPrerequisites(pass).keySet().stream()
                .flatMap(test -> Stream.ofNullable(origin.classOf(test))))
        .map(type -> type.name)
        .distinct()
        .toList();
  }

  /** Runs the JVM until it has ended, and then restores the files that it has changed. */
  void run(Starter starter) throws IOException, InterruptedException {
    Path log = origin.suite.log();
    RecordedJvm jvm = origin.jvmOf(launch);
    // The output may hold secrets, so it stays in the private directory until they are hidden.
    Path printed = Files.createFile(session.path().resolve("printed"));
    ShutdownHook atShutdown = new ShutdownHook("Redflag restores files", this::abandon);
    try {
      Process started =
          starter.start(jvm.replacing(copies), session.path(), log == null ? null : printed);
      process = started;
      if (isCancelled) {
        started.destroy();
      }
      started.waitFor(end + END_MILLIS - System.currentTimeMillis(), TimeUnit.MILLISECONDS);
    } finally {
      restoreFiles();
      atShutdown.close();
      if (log != null) {
        Files.createDirectories(log.resolveSibling("."));
        Secrets.of(jvm.environment(), jvm.properties())
            .withShared(session.path())
            .appendHidden(printed, log);
      }
    }
  }

  private synchronized void restoreFiles() throws IOException {
    Process started = process;
    if (started != null && started.isAlive()) {
      ProcessTree.kill(started.toHandle());
      started.onExit().completeOnTimeout(started, END_MILLIS, TimeUnit.MILLISECONDS).join();
    }
    restored.addAll(new Undo(session.path()).restore());
  }

  private void abandon() {
    try {
      restoreFiles();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns what the ordinary run has created in the project, and this JVM has changed. */
  synchronized List<Path> changedOutputs() throws IOException {
    Path project = Path.of(origin.jvmOf(launch).directory());
    return BuildFiles.createdIn(origin.logs).stream()
        .filter(
            file ->
                file.startsWith(project)
                    && restored.stream().anyMatch(each -> each.startsWith(file)))
        .toList();
  }

  /** Ends the JVM as Ctrl-C would. Any thread may call this. */
  void cancel() {
    isCancelled = true;
    Process running = process;
    if (running != null) {
      running.destroy();
    }
  }

  List<TestLog.Line> log() throws IOException {
    return TestLog.readAll(session.path());
  }

  /** Returns the classes of the project that two threads have shared. */
  Set<String> sharedClasses(Tool tool) throws IOException {
    Sharing sharing = outcome().merged(tool).coverage().sharing();
    return sharing == null ? Set.of() : sharing.sharedClasses();
  }

  SessionFolder.Outcome outcome() throws IOException {
    return session.outcome();
  }

  @Override
  public synchronized void close() {
    Directories.delete(session.path().toFile());
  }
}
