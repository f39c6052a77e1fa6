package dev.redflag.deep;

import dev.redflag.agent.guard.BuildRecord;
import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.analysis.file.Directories;
import dev.redflag.analysis.file.ProcessTree;
import dev.redflag.deep.agent.BuildReports;
import dev.redflag.deep.agent.RecordedJvm;
import dev.redflag.deep.agent.TestLog;
import dev.redflag.deep.agent.TestPlan;
import dev.redflag.report.session.SessionFolder;
import dev.redflag.text.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One JVM that repeats tests, with a private directory of its own. */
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
    /** Returns the process, given the directory with its options and its plan. */
    Process start(RecordedJvm jvm, Path session, Path log) throws IOException;
  }

  static final Starter JVM =
      (jvm, session, log) -> {
        Process process =
            jvm.builderFor(session)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        process.getOutputStream().close();
        return process;
      };

  /** The first step, which decides the options. */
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
  private volatile @Nullable Process process;
  private volatile boolean isCancelled;

  /**
   * Writes the options and the plan.
   *
   * @param lastStarts the tasks in their order, all of one launch; those of a second step are twins
   *     that follow rehearsals
   * @param deadline when the time of all steps ends
   */
  Repetition(Map<ClassTask, Long> lastStarts, long deadline) throws IOException, OptionException {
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
    List<TestClass> classes =
        lastStarts.keySet().stream().map(task -> task.type).distinct().toList();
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
    writePlan(classes, Math.min(deadline, end - graceMillis + GRACE_MILLIS));
  }

  private void writeOptions(long millis) throws IOException, OptionException {
    Map<Option, String> options = step.optionsFrom(origin.options);
    if (steps().contains(DeepStep.TWINS)) {
      options.put(Option.TWINS, "true");
    }
    if (step == DeepStep.SHARING) {
      options.merge(
          Option.THREAD_SAFE,
          String.join(":", origin.holders.keySet()),
          (own, more) -> own + ':' + more);
    } else if (step == DeepStep.EXPLORATION) {
      long longest =
          lastStarts.keySet().stream().mapToLong(ClassTask::searchLimit).max().orElseThrow();
      int searches = lastStarts.keySet().iterator().next().searches;
      if (isInPlace) {
        options.put(Option.IN_PLACE, "true");
      }
      options.putIfAbsent(Option.FOR, longest / 1_000 + "s");
      options.put(Option.TOTAL, searches > 0 ? NO_TOTAL : Math.max(1, millis / 1_000) + "s");
      // The same seed would only repeat the schedules of the earlier search.
      options.computeIfPresent(
          Option.SEED, (key, seed) -> Long.toString(Long.parseLong(seed) ^ searches));
    }
    Path directory = session.path();
    options.put(Option.DEEP, directory.toString());
    OptionReader.writeSession(options, directory);
    BuildRecord.read(origin.suite.directory()).copyTo(directory);
    BuildRecord.markRepeating(directory);
    List<BuildLayout.Output> outputs = BuildLayout.read(origin.suite.directory()).outputs();
    // Exploration remembers under this name which tests have waited longest.
    String name = String.join(" ", "deep", outputs.toString(), tests().keySet().toString());
    new BuildLayout(outputs, directory, new BuildLayout.Build(directory, name)).writeTo(directory);
  }

  private void writePlan(List<TestClass> classes, long deadline) throws IOException {
    RecordedJvm jvm = origin.jvmOf(launch);
    Map<String, Long> patience = new TreeMap<>();
    long setUpPatience = 0;
    for (TestClass type : classes) {
      // Any test may now be the one that starts the application.
      long base = PATIENCE_MILLIS + 2 * type.coldSetUp;
      type.tests.forEach((test, millis) -> patience.put(test, base + GRACE_FACTOR * millis));
      setUpPatience = Math.max(setUpPatience, base + GRACE_FACTOR * type.millis());
    }
    new TestPlan(
            withPrerequisites(),
            new TestPlan.Launch(
                launch.framework(),
                classes.stream().map(type -> type.engine).distinct().toList(),
                origin.selections.of(launch, containersOf(classes)),
                step == DeepStep.REHEARSALS ? testsOf(DeepStep.TWINS).keySet() : Set.of(),
                jvm.properties(),
                deadline,
                end,
                patience,
                setUpPatience))
        .writeTo(session.path());
  }

  /** Returns the steps of this JVM, in their order. */
  List<DeepStep> steps() {
    return lastStarts.keySet().stream().map(task -> task.step).distinct().toList();
  }

  /** Returns the last step that runs one of these tests, or else the first step. */
  DeepStep stepOf(Collection<String> tests) {
    return steps().stream()
        .filter(each -> !Collections.disjoint(testsOf(each).keySet(), tests))
        .reduce(step, (earlier, later) -> later);
  }

  /** Returns the tests of a step, each with the time after which it does not start. */
  Map<String, Long> testsOf(DeepStep one) {
    return tests.getOrDefault(one, Map.of());
  }

  /** A test may start for as long as one that depends on it. */
  private Map<String, Long> withPrerequisites() {
    Map<String, Long> all = tests();
    tests()
        .forEach(
            (test, time) ->
                origin
                    .withPrerequisites(List.of(test))
                    .forEach(earlier -> all.merge(earlier, time, Math::max)));
    return all;
  }

  private List<String> containersOf(List<TestClass> classes) {
    return Stream.concat(
            classes.stream(),
            withPrerequisites().keySet().stream()
                .flatMap(test -> Stream.ofNullable(origin.classOf(test))))
        .map(type -> type.name)
        .distinct()
        .toList();
  }

  private Map<String, Long> tests() {
    Map<String, Long> all = new TreeMap<>();
    tests.values().forEach(all::putAll);
    return all;
  }

  /** Runs the JVM until it has ended. */
  void run(Starter starter) throws IOException, InterruptedException {
    Files.createDirectories(origin.suite.log().resolveSibling("."));
    RecordedJvm jvm = origin.jvmOf(launch);
    // The output may hold secrets, so it stays in the private directory until they are hidden.
    Path printed = Files.createFile(session.path().resolve("printed"));
    Process started = starter.start(jvm, session.path(), printed);
    process = started;
    try {
      if (isCancelled) {
        started.destroy();
      }
      started.waitFor(end + END_MILLIS - System.currentTimeMillis(), TimeUnit.MILLISECONDS);
    } finally {
      if (started.isAlive()) {
        ProcessTree.kill(started.toHandle());
        started.waitFor(END_MILLIS, TimeUnit.MILLISECONDS);
      }
      BuildReports.restore(session.path());
      Secrets.of(jvm.environment(), jvm.properties()).appendHidden(printed, origin.suite.log());
    }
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

  SessionFolder.Outcome outcome() throws IOException {
    return session.outcome();
  }

  @Override
  public void close() {
    Directories.delete(session.path().toFile());
  }
}
