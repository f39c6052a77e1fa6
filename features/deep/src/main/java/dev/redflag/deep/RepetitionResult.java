package dev.redflag.deep;

import dev.redflag.agent.mode.frameworks.adapter.Framework;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.finding.Remark;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Sharing;
import dev.redflag.analysis.run.Tool;
import dev.redflag.analysis.run.Twinning;
import dev.redflag.deep.agent.TestLog;
import dev.redflag.deep.agent.TestPlan;
import dev.redflag.report.session.SessionFolder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one repetition has found, and what has become of the tests of one of its steps.
 *
 * @param finished the tests that have passed again
 * @param leftOut by test that has had its turn in vain, the reason
 * @param details by test that is left out, the line at which it waited, or what its step says about
 *     it
 * @param cause the first exception of a test or a class, or an empty string
 * @param hasChecked whether a test got far enough for the step to check something
 * @param hasStoppedAfterPass whether a stopped test had passed, as before a tear-down that hangs
 * @param needsTestJvm whether some tests still wait, because a worker could not set them up
 */
record RepetitionResult(
    DeepStep step,
    Run run,
    Set<String> finished,
    Map<String, Miss> leftOut,
    Map<String, String> details,
    String cause,
    boolean hasChecked,
    boolean hasStoppedAfterPass,
    boolean needsTestJvm) {
  /** Why a repeated test does not count as checked. The first one that applies is given. */
  enum Miss {
    REFUSED("Redflag refused an effect of them", ""),
    HUNG(
        "they took far longer than in the ordinary run, and Redflag stopped them",
        "If that wait is expected, name the tests in not-repeated."),
    NOT_TWINNED("they could not run as twins", "The page on twins says what a test needs."),
    UNFINISHED(
        "they did not finish as twins",
        "Races until then count. Look for a concurrency bug, or give each run of a test its own data."),
    NOT_EXPLORED("no schedule of them could run", "Try a larger total."),
    FAILED_AFTER_REHEARSAL(
        "they failed after a rehearsal",
        "Races until then count. If later tests suffer, use not-repeated."),
    FAILED(
        "they failed or skipped themselves when they were repeated",
        "See repetitions.log for what they need."),
    NOT_RUN(
        "their framework did not run them again",
        "See repetitions.log, and check that their names are the same in each run.");

    private final String reason;
    final String advice;

    Miss(String reason, String advice) {
      this.reason = reason;
      this.advice = advice;
    }

    /** Returns the clause for this number of tests. */
    String reasonFor(int tests) {
      return tests != 1
          ? reason
          : reason
              .replace("they were", "it was")
              .replace("themselves", "itself")
              .replace("their", "its")
              .replaceAll("\\b(they|them)\\b", "it");
    }

    /** Returns true if the test has run its code, and then ended with an exception of its own. */
    boolean hasThrown() {
      return this == UNFINISHED || this == FAILED_AFTER_REHEARSAL;
    }

    boolean isOfTwins() {
      return this == NOT_TWINNED || this == UNFINISHED;
    }

    /** Returns the steps that must not, or need not, repeat such a test again. */
    List<DeepStep> barredSteps() {
      return switch (this) {
        case REFUSED, HUNG -> List.of(DeepStep.values());
        case NOT_TWINNED -> List.of(DeepStep.SHARING);
        default -> List.of();
      };
    }
  }

  /**
   * Reads the files of a repetition, which may still be running. Returns a result for each of its
   * steps, in their order.
   */
  static List<RepetitionResult> read(Repetition repetition, Tool tool, boolean hasEnded)
      throws IOException {
    List<TestLog.Line> lines = repetition.log();
    SessionFolder.Outcome outcome = repetition.outcome();
    Run run = outcome.merged(tool);
    boolean hasNotStarted = hasEnded && outcome.attached() == 0;
    return repetition.steps().stream()
        .map(step -> of(repetition, step, lines, run, hasEnded, hasNotStarted))
        .toList();
  }

  private static RepetitionResult of(
      Repetition repetition,
      DeepStep step,
      List<TestLog.Line> lines,
      Run run,
      boolean hasEnded,
      boolean hasNotStarted) {
    Map<String, Long> planned = repetition.testsOf(step);
    Map<String, Miss> missed = new TreeMap<>();
    Set<String> passed = new TreeSet<>();
    for (TestLog.Line line : lines) {
      Miss miss = missOf(line.kind());
      if (line.kind() == TestLog.Kind.PASSED) {
        passed.add(line.subject());
      } else if (miss != null) {
        Collection<String> concerned =
            line.subject().isEmpty() ? planned.keySet() : repetition.origin.testsOf(line.subject());
        concerned.forEach(test -> add(missed, test, miss));
      }
    }
    passed.retainAll(planned.keySet());
    // A parameterized test may skip some of its invocations, as it did in the ordinary run.
    Set<String> failed =
        lines.stream()
            .filter(line -> line.kind() == TestLog.Kind.FAILED)
            .map(TestLog.Line::subject)
            .collect(Collectors.toSet());
    missed
        .entrySet()
        .removeIf(
            miss ->
                miss.getValue() == Miss.FAILED
                    && passed.contains(miss.getKey())
                    && !failed.contains(miss.getKey()));
    List<Remark> remarks = addRemarks(repetition.origin, step, run, missed);
    missed.keySet().retainAll(planned.keySet());
    missed
        .entrySet()
        .removeIf(
            miss ->
                miss.getValue().isOfTwins()
                    && hasFinishedVariant(miss.getKey(), lines, twinsOf(run), repetition.launch));
    if (step == DeepStep.EXPLORATION && run.exploration() != null && hasEnded) {
      Set<String> explored =
          run.exploration().tests().stream()
              .filter(ExploredTest::isExplored)
              .map(test -> TestPlan.keyOf(test.test()))
              .collect(Collectors.toSet());
      passed.stream()
          .filter(test -> !explored.contains(test))
          .forEach(test -> add(missed, test, Miss.NOT_EXPLORED));
    }
    // Twins that follow rehearsals are skipped if the project's order of classes puts them first.
    boolean hadTurn = hasEnded && step == repetition.step && !missed.containsValue(Miss.HUNG);
    long now = System.currentTimeMillis();
    planned.forEach(
        (test, lastStart) -> {
          if (hadTurn && now < lastStart && !passed.contains(test)) {
            missed.putIfAbsent(test, Miss.NOT_RUN);
          }
        });
    String cause =
        Stream.concat(
                lines.stream()
                    .filter(line -> line.kind() == TestLog.Kind.FAILED)
                    .map(TestLog.Line::value),
                remarks.stream().map(Remark::reason))
            .filter(text -> !text.isEmpty())
            .findFirst()
            .orElse("");
    DeepStep reached = repetition.stepOf(lines.stream().map(TestLog.Line::subject).toList());
    Run kept = keptPartOf(run, repetition, reached, missed, hasNotStarted);
    boolean hasChecked = !passed.isEmpty() || hasChecked(step, kept);
    boolean hasStoppedAfterPass = passed.stream().anyMatch(test -> missed.get(test) == Miss.HUNG);
    passed.removeAll(missed.keySet());
    boolean needsTestJvm = false;
    for (String test : failedInWorker(run.exploration())) {
      needsTestJvm |= missed.remove(test, Miss.NOT_EXPLORED);
    }
    return new RepetitionResult(
        step,
        kept,
        passed,
        missed,
        detailsOf(repetition.origin, lines, kept, twinsOf(run), missed),
        cause,
        hasChecked,
        hasStoppedAfterPass,
        needsTestJvm);
  }

  private static Map<String, String> detailsOf(
      OrdinaryRun origin,
      List<TestLog.Line> lines,
      Run run,
      @Nullable Twinning twins,
      Map<String, Miss> missed) {
    Map<String, String> details = new HashMap<>();
    BiConsumer<Miss, Remark> add =
        (miss, remark) ->
            origin.testsOf(TestPlan.keyOf(remark.name())).stream()
                .filter(test -> missed.get(test) == miss && !remark.reason().isEmpty())
                .forEach(test -> details.putIfAbsent(test, remark.reason()));
    for (TestLog.Line line : lines) {
      Miss miss = missOf(line.kind());
      if (miss == Miss.HUNG) {
        add.accept(miss, new Remark(line.subject(), line.value()));
      }
    }
    if (twins != null) {
      twins.notTwinned().forEach(remark -> add.accept(Miss.NOT_TWINNED, remark));
      twins.unfinished().forEach(remark -> add.accept(Miss.UNFINISHED, remark));
    }
    if (run.rehearsals() != null) {
      run.rehearsals()
          .unfinished()
          .forEach(remark -> add.accept(Miss.FAILED_AFTER_REHEARSAL, remark));
    }
    exploredIn(run)
        .forEach(
            test ->
                add.accept(
                    Miss.NOT_EXPLORED,
                    new Remark(test.test(), Objects.requireNonNullElse(test.reason(), ""))));
    return details;
  }

  private static Stream<ExploredTest> exploredIn(Run run) {
    return Stream.ofNullable(run.exploration()).flatMap(all -> all.tests().stream());
  }

  private static List<String> failedInWorker(@Nullable Exploration exploration) {
    return Stream.ofNullable(exploration)
        .flatMap(all -> all.tests().stream())
        .filter(test -> String.valueOf(test.reason()).startsWith(ExploredTest.FAILED_IN_WORKER))
        .map(test -> TestPlan.keyOf(test.test()))
        .toList();
  }

  private static @Nullable Miss missOf(TestLog.Kind kind) {
    return switch (kind) {
      case SERVER, HOST, PROCESS, FILE -> Miss.REFUSED;
      case STOPPED -> Miss.HUNG;
      case FAILED, ABORTED -> Miss.FAILED;
      default -> null;
    };
  }

  private static void add(Map<String, Miss> missed, String test, Miss miss) {
    missed.merge(test, miss, (one, other) -> one.compareTo(other) < 0 ? one : other);
  }

  /** Adds the tests that twins or rehearsals name, and returns the remarks on those that threw. */
  private static List<Remark> addRemarks(
      OrdinaryRun origin, DeepStep step, Run run, Map<String, Miss> missed) {
    Twinning twins = twinsOf(run);
    Map<Miss, List<Remark>> remarks = new EnumMap<>(Miss.class);
    if (twins != null && step.runsTwins()) {
      remarks.putAll(
          Map.of(Miss.NOT_TWINNED, twins.notTwinned(), Miss.UNFINISHED, twins.unfinished()));
    } else if (run.rehearsals() != null) {
      remarks.put(Miss.FAILED_AFTER_REHEARSAL, run.rehearsals().unfinished());
    }
    remarks.forEach(
        (miss, all) ->
            all.forEach(
                remark ->
                    origin
                        .testsOf(TestPlan.keyOf(remark.name()))
                        .forEach(test -> add(missed, test, miss))));
    remarks.remove(Miss.NOT_TWINNED);
    return remarks.values().stream().flatMap(List::stream).toList();
  }

  /** Returns true if more invocations of a test have passed than ran once without twins. */
  private static boolean hasFinishedVariant(
      String test, List<TestLog.Line> lines, @Nullable Twinning twins, TestClass.Launch launch) {
    ToLongFunction<List<Remark>> count =
        remarks ->
            remarks.stream().filter(remark -> TestPlan.keyOf(remark.name()).equals(test)).count();
    long alone = twins == null ? 0 : count.applyAsLong(twins.notTwinned());
    long unfinished = twins == null ? 0 : count.applyAsLong(twins.unfinished());
    // An excused failure is a failed assumption, which the log of JUnit 4 shows as a pass.
    long passedAlone =
        launch.framework() == Framework.JUNIT4
            ? Math.max(alone, unfinished)
            : Math.max(0, alone - unfinished);
    return lines.stream()
            .filter(line -> line.kind() == TestLog.Kind.PASSED && line.subject().equals(test))
            .count()
        > passedAlone;
  }

  private static @Nullable Twinning twinsOf(Run run) {
    Sharing sharing = run.coverage().sharing();
    return sharing == null ? null : sharing.twins();
  }

  private static boolean hasChecked(DeepStep step, Run run) {
    Twinning twins = twinsOf(run);
    return switch (step) {
      case REHEARSALS -> run.rehearsals() != null && !run.rehearsals().methods().isEmpty();
      case TWINS, SHARING -> twins != null && twins.twinned() > 0;
      case EXPLORATION ->
          run.exploration() != null
              && run.exploration().tests().stream().anyMatch(ExploredTest::isExplored);
    };
  }

  /** Drops what the ordinary run has already counted or judged, given the JVM's latest step. */
  private static Run keptPartOf(
      Run run,
      Repetition repetition,
      DeepStep reached,
      Map<String, Miss> missed,
      boolean hasNotStarted) {
    DeepStep step = repetition.step;
    List<Notice> notices = new ArrayList<>();
    for (Notice notice : run.notices()) {
      if (notice.kind() == Notice.Kind.INCOMPLETE) {
        notices.add(StepLedger.broken(reached, notice.text()));
      } else if (notice.kind() == Notice.Kind.WARNING && step != DeepStep.SHARING) {
        notices.add(notice);
      }
    }
    if (hasNotStarted) {
      notices.add(
          StepLedger.broken(
              step, "no test JVM started. See " + repetition.origin.suite.log() + "."));
    }
    Sharing sharing = run.coverage().sharing();
    return new Run(
        run.tool(),
        run.findings(),
        Coverage.NONE.withSharing(
            (sharing == null || step == DeepStep.SHARING)
                ? null
                : new Sharing(
                    0,
                    0,
                    0,
                    sharing.classes(),
                    null,
                    repetition.steps().contains(DeepStep.TWINS) ? sharing.twins() : null)),
        notices,
        step == DeepStep.EXPLORATION
            ? keptPartOf(run.exploration(), repetition.isInPlace, missed)
            : null,
        run.rehearsals(),
        null);
  }

  /**
   * Drops the failures that no schedule has caused: that of a test whose connection was refused,
   * and in place that of a test which fails without the scheduler too.
   */
  private static @Nullable Exploration keptPartOf(
      @Nullable Exploration all, boolean isInPlace, Map<String, Miss> missed) {
    if (all == null) {
      return null;
    }
    List<Failure> kept = new ArrayList<>();
    for (Failure failure : all.failures()) {
      Miss miss = missed.get(TestPlan.keyOf(String.valueOf(failure.test())));
      if (miss != Miss.REFUSED && !(isInPlace && miss == Miss.FAILED)) {
        kept.add(isInPlace ? Suspicions.ofSearchInPlace(failure) : failure);
      }
    }
    return new Exploration(
        all.schedules(),
        all.distinct(),
        all.uncontrolled(),
        all.seed(),
        kept,
        all.raceSchedules(),
        all.tests());
  }

  /** Returns true if the step has run a test's code, even if that test then failed. */
  boolean hasCovered(String test) {
    Miss miss = leftOut.get(test);
    return finished.contains(test) || (miss != null && miss.hasThrown());
  }

  /** Returns true if the JVM has left tests behind that a new one can run. */
  boolean needsAnotherJvm() {
    return needsTestJvm || leftOut.containsValue(Miss.HUNG);
  }

  /** Returns the name of a test that was stopped, with the line at which it waited. */
  String describe(String test) {
    return test + (details.containsKey(test) ? " at " + details.get(test) : "");
  }

  /** Counts the invocations of some tests whose search has ended at a time limit. */
  int countCutShort(Set<String> tests) {
    return (int)
        exploredIn(run)
            .filter(test -> tests.contains(TestPlan.keyOf(test.test())))
            .filter(
                test ->
                    test.stopped() == ExploredTest.Stopped.TIME
                        || ExploredTest.OUT_OF_TIME.equals(test.reason()))
            .count();
  }
}
