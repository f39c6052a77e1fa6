package dev.redflag.deep;

import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.agent.options.Options;
import dev.redflag.analysis.file.Directories;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Digest;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.analysis.scan.BaseCode;
import dev.redflag.analysis.scan.Scan;
import dev.redflag.repeat.record.TestLog;
import dev.redflag.report.Version;
import dev.redflag.report.session.SessionFolder;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that follows the ordinary run: the scan, and then the {@linkplain DeepStep steps} that
 * repeat tests in JVMs like those of that run. Other threads may ask for the results at any time.
 */
public final class DeepRun implements AutoCloseable {
  /** Scans the project. */
  public interface Scanner {
    /** Returns the result, given the directories and jars from which the tests loaded main code. */
    Run scan(List<Path> mainCode) throws IOException;
  }

  /** Compiles the base of the option {@code since}. */
  public interface Changes {
    /** Returns the base of some directories and jars, given their class path and the JDK. */
    BaseCode baseOf(List<Path> code, List<Path> classPath, Path jdk) throws IOException;
  }

  private final DeepOptions options;
  private final @Nullable ChangeScope scope;
  private final Consumer<String> console;
  private final Tool tool = new Tool(Version.text(), "", "");
  private final Omissions omissions = new Omissions();
  private final Repeater repeater;

  /**
   * The suites whose ordinary run has not been read, each with the private directory of its logs.
   */
  private final Map<TestSuite, Path> unread = Collections.synchronizedMap(new LinkedHashMap<>());

  private final List<Path> privateDirectories = new CopyOnWriteArrayList<>();
  private final List<OrdinaryRun> suites = new CopyOnWriteArrayList<>();
  private final List<Notice> faults = new CopyOnWriteArrayList<>();

  /** Held while tests are repeated, because the modules of a build may end at the same time. */
  private final Object turn = new Object();

  /** The suites whose servers may have stopped since they were repeated. Guarded by the turn. */
  private final Set<OrdinaryRun> repeatedEarly = new HashSet<>();

  private volatile boolean isComplete;

  /**
   * Creates a run that prints its progress, one line at a time.
   *
   * @param changes null unless the options have a revision
   */
  public DeepRun(DeepOptions options, @Nullable Changes changes, Consumer<String> console) {
    this(options, changes, console, Repetition.JVM);
  }

  DeepRun(
      DeepOptions options,
      @Nullable Changes changes,
      Consumer<String> console,
      Repetition.Starter starter) {
    this.scope =
        changes == null
            ? null
            : new ChangeScope(
                Objects.requireNonNull(options.since()), changes, options.addsStarts());
    this.options = options;
    this.console = console;
    this.repeater =
        new Repeater(options.totalMillis(), options.addsStarts(), console, tool, starter);
  }

  /**
   * Makes the JVMs of a suite log their tests. Call this after its options were written, and before
   * its ordinary run.
   */
  public void watch(TestSuite suite) throws IOException, OptionException {
    Path logs = Files.createTempDirectory("redflag-deep-");
    privateDirectories.add(logs);
    Map<Option, String> texts = OptionReader.readSession(suite.directory());
    texts.put(Option.DEEP, logs.toString());
    texts.put(Option.FAIL_TESTS, Boolean.toString(suite.isGate() && options.failsTests()));
    OptionReader.writeSession(texts, suite.directory());

    Files.deleteIfExists(suite.log());
    unread.put(suite, logs);
  }

  /** Adds what the project is compiled against, and its tests may lack. */
  public void addCompilePath(List<Path> entries) {
    if (scope != null) {
      scope.addCompilePath(entries);
    }
  }

  /** Reports that the ordinary run of a suite has ended. */
  public void onEnd(TestSuite suite) throws IOException, OptionException {
    read(suite);
  }

  /**
   * Repeats the tests of a suite whose ordinary run has just ended, while their servers are up. The
   * suite gets a part of the time that is proportional to its ordinary time.
   *
   * @param later the number of suites that are still to come, each of which may take as long
   */
  public void repeatNow(TestSuite suite, int later)
      throws IOException, OptionException, InterruptedException {
    synchronized (turn) {
      OrdinaryRun own = read(suite);
      if (own != null && own.millis() > 0 && !OrdinaryRun.hasUnmatchedExclusion(suites, tool)) {
        long waiting =
            isComplete
                ? own.millis()
                : suites.stream()
                    .filter(each -> !repeatedEarly.contains(each))
                    .mapToLong(OrdinaryRun::millis)
                    .sum();
        repeatedEarly.add(own);
        double share = (double) own.millis() / (waiting + later * own.millis());
        repeater.repeat(
            task -> task.type.launch.origin().equals(own), (long) (share * repeater.millisLeft()));
        compareWithBase();
      }
    }
  }

  /** Runs all steps. A step that breaks leaves a notice that keeps the run from passing. */
  public void execute(Scanner scanner) throws IOException, OptionException, InterruptedException {
    synchronized (turn) {
      readAll();
      scan(scanner);
      boolean hasEndedEarly = hasFailedTest() || hasLogged(TestLog.Kind.ABORTED);
      if (!hasEndedEarly && suites.stream().allMatch(suite -> suite.countTests() == 0)) {
        addFault(
            "nothing was repeated, because the agent saw no test of JUnit or TestNG. To check the classes without tests, run the scan alone.");
      } else if (!hasLogged(TestLog.Kind.PASSED)) {
        addFault(
            "nothing was repeated, because every test failed or skipped itself in the ordinary run. Make the tests pass first.");
      } else if (OrdinaryRun.hasUnmatchedExclusion(suites, tool)) {
        addFault(
            "nothing was repeated, because a pattern that matches no test may be meant for one that must run only once. Correct or remove it, or include the module of its test.");
      } else {
        noteIdleSteps();
        repeater.repeat(
            task -> !repeatedEarly.contains(task.type.launch.origin()), repeater.millisLeft());
        repeater.judge();
        compareWithBase();
      }
      isComplete = !repeater.isStopped();
    }
  }

  /** Compares what the answer would show: the ordinary run's results, and those of the steps. */
  private void compareWithBase() throws IOException, OptionException, InterruptedException {
    if (scope == null) {
      return;
    }
    Map<String, BaseRuns.Sighting> sightings = new LinkedHashMap<>();
    for (OrdinaryRun suite : suites) {
      for (Finding race :
          SessionFolder.at(suite.suite.directory()).outcome().merged(tool).findings()) {
        sightings.put(
            race.id(),
            new BaseRuns.Sighting(
                race, DeepStep.RERUNS, suite, Discoveries.testsOf(race, suite), Set.of(), false));
      }
    }
    repeater
        .withDiscoveries(Discoveries::sightings)
        .forEach(each -> sightings.putIfAbsent(each.result().id(), each));
    List<BaseRuns.Sighting> shown = new ArrayList<>();
    for (BaseRuns.Sighting each : sightings.values()) {
      if (Options.of(each.origin().options).reporting().policy().shows(each.result())) {
        shown.add(each);
      }
    }
    scope.compare(shown, repeater, console);
  }

  /** Returns true if a test or a class has failed in the ordinary runs that have ended. */
  public boolean hasFailedTest() {
    return hasLogged(TestLog.Kind.FAILED);
  }

  private boolean hasLogged(TestLog.Kind kind) {
    return suites.stream().anyMatch(suite -> suite.hasLogged(kind));
  }

  /** Returns true once all steps have run. */
  public boolean isComplete() {
    return isComplete;
  }

  private void readAll() throws IOException, OptionException {
    for (TestSuite suite : List.copyOf(unread.keySet())) {
      read(suite);
    }
  }

  private @Nullable OrdinaryRun read(TestSuite suite) throws IOException, OptionException {
    Path logs = unread.remove(suite);
    if (logs == null) {
      return null;
    }
    OrdinaryRun run = new OrdinaryRun(suite, logs, omissions, scope, DeepStep.OF_DEEP);
    suites.add(run);
    for (DeepStep step : DeepStep.OF_DEEP) {
      if (obstacleTo(step, run) == null && !repeater.isStopped()) {
        repeater.add(step, run);
        if (step == DeepStep.TWINS) {
          run.repeatable().forEach(type -> omissions.addOfOtherEngine(type.ofOtherEngine));
        }
      }
    }
    return run;
  }

  private @Nullable String obstacleTo(DeepStep step, OrdinaryRun suite) {
    try {
      Options.of(step.optionsFrom(suite.options, true));
    } catch (OptionException e) {
      return String.valueOf(e.getMessage());
    }
    return options.leftOut().contains(step.option)
        ? "the option " + step.option.key() + " is off"
        : null;
  }

  private void noteIdleSteps() {
    for (DeepStep step : DeepStep.OF_DEEP) {
      if (step.whyIdle != null && !repeater.hasTests(step)) {
        String reason =
            suites.stream()
                .flatMap(suite -> Stream.ofNullable(obstacleTo(step, suite)))
                .findFirst()
                .orElse(scope == null ? step.whyIdle : "");
        if (!reason.isEmpty()) {
          omissions.add(new Gap(0, "no " + step.noun + ", because " + reason + "."));
        }
      }
    }
  }

  private void scan(Scanner scanner) {
    console.accept(
        "Redflag: step 2 of "
            + DeepStep.COUNT
            + ", the scan; "
            + Repeater.clockTime(repeater.millisLeft())
            + " left.");
    long start = System.currentTimeMillis();
    try {
      Run scanned =
          scanner.scan(
              suites.stream().flatMap(suite -> suite.mainCode.stream()).distinct().toList());
      repeater.addScan(scanned);
      Scan.Since since = scanned.scan() == null ? null : scanned.scan().since();
      if (scope != null && since != null) {
        scope.addScan(since);
      }
    } catch (IOException e) {
      String sentence = "the scan was left out: " + e.getMessage() + ".";
      if (scope == null) {
        omissions.add(new Gap(0, sentence));
      } else {
        addFault(sentence); // Only the scan sees the changed code that no test has loaded.
      }
    }
    repeater.charge(System.currentTimeMillis() - start);
  }

  /** Ends the running repetition, and keeps any further one from starting. */
  public void stop() {
    repeater.stop();
  }

  /** Adds a sentence about something else that was not checked. */
  public void addOmission(String sentence) {
    omissions.add(new Gap(Gap.UNCOUNTED, sentence));
  }

  private void addFault(String sentence) {
    faults.add(new Notice(Notice.Kind.INCOMPLETE, sentence));
  }

  /** Returns the ordinary run together with what the steps have found so far. */
  public Run addTo(Run ordinary) {
    List<Run> runs = new ArrayList<>(repeater.resultsAfter(ordinary));
    if (scope != null) {
      runs.subList(1, runs.size()).replaceAll(scope::narrow); // The ordinary run keeps its verdict.
    }
    Run all =
        Suspicions.applyTo(
            Run.merge(runs, tool), finding -> scope != null && scope.isRegression(finding));
    // Merging drops a notice that some runs lack, but only the ordinary run judges the options.
    Set<Notice> notices = new LinkedHashSet<>(faults);
    notices.addAll(repeater.faults());
    omissions(all, Omissions::all)
        .forEach(gap -> notices.add(new Notice(Notice.Kind.WARNING, gap.text())));
    notices.addAll(ordinary.notices());
    notices.addAll(all.notices());
    if (!isComplete) {
      notices.add(
          new Notice(
              Notice.Kind.INCOMPLETE, "the search ended before its last step was complete."));
    }
    return all.withNotices(List.copyOf(notices));
  }

  private List<Gap> omissions(Run all, Function<Set<String>, String> names) {
    List<Gap> gaps = new ArrayList<>(omissions.gaps(names));
    gaps.addAll(repeater.omissions(names));
    if (scope != null) {
      Stream.ofNullable(scope.warning()).forEach(text -> gaps.add(new Gap(Gap.FAULT, text)));
      Set<String> covered = repeater.overlappedTests();
      gaps.addAll(
          scope.gaps(
              test -> suites.stream().noneMatch(suite -> suite.leftOut.containsKey(test)),
              covered::contains,
              all,
              names));
    }
    return gaps;
  }

  /** Returns the line about the results of the steps that a run of a change does not list. */
  private List<String> remarksOnOlder(
      Run listed, FailurePolicy policy, UnaryOperator<Run> suppress) {
    if (scope == null) {
      return List.of();
    }
    // The results of this run would count as those of the ordinary run, and lose their steps.
    Run nothing = new Run(tool, List.of(), Coverage.NONE);
    Run found = suppress.apply(Run.merge(repeater.resultsAfter(nothing), tool));
    Set<String> older = new HashSet<>();
    Entries.of(found, policy).stream()
        .filter(scope::isOlder)
        .forEach(result -> older.add(Answer.subjectOf(result)));
    listed.results().forEach(result -> older.remove(Answer.subjectOf(result)));
    return scope.remarksOn(older);
  }

  /**
   * Returns the answer for the console and the report, given the results of {@link #addTo}.
   *
   * @param suppress applies the suppressions and the baseline
   */
  public Digest answer(
      Run all, FailurePolicy policy, UnaryOperator<Run> suppress, String scanCommand) {
    List<String> coverage = new ArrayList<>();
    // Two executions of a build may run the same test.
    long tests = suites.stream().flatMap(suite -> suite.tests().stream()).distinct().count();
    if (tests > 0) {
      long repeatable =
          suites.stream()
              .flatMap(
                  suite -> suite.tests().stream().filter(test -> !suite.leftOut.containsKey(test)))
              .distinct()
              .count();
      long passes = suites.stream().mapToLong(suite -> suite.passes).sum();
      coverage.add(
          "the ordinary run had %s, of which %d may be repeated."
                  .formatted(Plural.of(tests, "test"), repeatable)
              + (passes > tests
                  ? " Each is a method; the build counts their " + passes + " runs."
                  : ""));
    }
    if (scope != null && (tests > 0 || all.scan() != null)) {
      coverage.add(scope.summary());
    }
    Scan scan = all.scan();
    if (scan != null) {
      coverage.add("the scan read " + Plural.of(scan.classes(), "class") + ".");
    }
    coverage.addAll(repeater.coverage(all));
    if (isComplete && faults.isEmpty() && DeepStep.OF_DEEP.stream().noneMatch(repeater::hasTests)) {
      coverage.add(
          "only the ordinary run and the scan checked anything, because no other step applies.");
    }
    Map<String, List<String>> listed = new HashMap<>();
    List<Gap> gaps =
        omissions(
            all,
            names -> {
              listed.put(Omissions.first(names), List.copyOf(names));
              return Omissions.first(names);
            });
    List<String> remarks = remarksOnOlder(all, policy, suppress);
    return repeater.withDiscoveries(
        found ->
            new Answer(
                    all,
                    policy,
                    found.originsIn(all, suites, scanCommand),
                    scope,
                    found.sharedClasses())
                .digest(coverage, gaps, remarks)
                .withTests(listed));
  }

  /** Ends the run, and deletes the records of the test JVMs. The results stay available. */
  @Override
  public void close() {
    stop();
    try {
      readAll(); // A build that has failed early still names its tests, and prints its commands.
    } catch (IOException | OptionException e) {
      addOmission("the logs of the tests could not be read (" + e.getMessage() + ").");
    }
    privateDirectories.forEach(directory -> Directories.delete(directory.toFile()));
  }
}
