package dev.redflag.deep;

import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Sharing;
import dev.redflag.analysis.run.Tool;
import dev.redflag.repeat.record.TestLog;
import dev.redflag.repeat.record.TestPlan;
import dev.redflag.report.session.SessionFolder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one step of a repetition has found, and what has become of its tests.
 *
 * @param finished the tests that have passed again
 * @param started the tests that have got past the set-up of their class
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
    Set<String> started,
    Map<String, Miss> leftOut,
    Map<String, Reason> details,
    String cause,
    boolean hasChecked,
    boolean hasStoppedAfterPass,
    boolean needsTestJvm) {
  private static final Set<Notice.Kind> KEPT =
      Set.of(
          Notice.Kind.WARNING,
          Notice.Kind.UNUSED,
          Notice.Kind.UNMATCHED,
          Notice.Kind.UNSUPPORTED,
          Notice.Kind.NOTHING_CHECKED);

  /**
   * Reads the files of a repetition, which may still be running. Returns a result for each step
   * that it has begun, in their order.
   */
  static List<RepetitionResult> read(Repetition repetition, Tool tool, boolean hasEnded)
      throws IOException {
    List<Pass> passes = Pass.split(repetition.log());
    SessionFolder.Outcome outcome = repetition.outcome();
    Run run = outcome.merged(tool);
    boolean hasNotStarted = hasEnded && outcome.attached() == 0;
    List<DeepStep> steps = repetition.steps().subList(0, passes.size());
    Map<Integer, List<Finding>> findings =
        run.findings().stream()
            .collect(Collectors.groupingBy(finding -> passOf(finding, passes, repetition)));
    List<RepetitionResult> results = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      Run own = run.withFindings(findings.getOrDefault(i, List.of()));
      results.add(
          of(
              repetition,
              steps.get(i),
              steps.get(steps.size() - 1),
              passes.get(i).lines(),
              own,
              hasEnded,
              hasNotStarted));
    }
    return results;
  }

  /** A finding that needs no guessed class does not belong to the second pass of twins. */
  private static int passOf(Finding finding, List<Pass> passes, Repetition repetition) {
    int pass = passes.size() - 1;
    while (passes.get(pass).earlierIds().contains(finding.id())) {
      pass--;
    }
    boolean needsNoGuess =
        pass > 0
            && repetition.steps().get(pass) == DeepStep.SHARING
            && repetition.origin.guesses.behind(finding).isEmpty();
    return needsNoGuess ? pass - 1 : pass;
  }

  private static RepetitionResult of(
      Repetition repetition,
      DeepStep step,
      DeepStep reached,
      List<TestLog.Line> lines,
      Run run,
      boolean hasEnded,
      boolean hasNotStarted) {
    Map<String, Long> planned = repetition.testsOf(step);
    TestOutcomes outcomes = new TestOutcomes(step, planned.keySet(), lines, repetition.origin);
    if (step == DeepStep.EXPLORATION && run.exploration() != null && hasEnded) {
      outcomes.addSearches(run.exploration().tests(), repetition.isInPlace);
    }
    // A later pass leaves the tests that it could not run to a JVM of their own.
    if (hasEnded && step == repetition.step && !outcomes.misses().containsValue(Miss.HUNG)) {
      long now = System.currentTimeMillis();
      planned.entrySet().stream()
          .filter(lastStart -> now < lastStart.getValue())
          .forEach(lastStart -> outcomes.addTurn(lastStart.getKey()));
    }
    Map<String, Miss> missed = outcomes.misses();
    Set<String> passed = outcomes.passed();

    Run kept = keptPartOf(run, repetition, step, reached, missed, hasNotStarted);
    boolean hasChecked = !passed.isEmpty() || hasChecked(step, kept);
    boolean hasStoppedAfterPass = passed.stream().anyMatch(test -> missed.get(test) == Miss.HUNG);
    passed.removeAll(missed.keySet());
    boolean needsTestJvm = false;
    Map<String, Reason> details = new HashMap<>(outcomes.details());
    for (ExploredTest test : exploredIn(run).filter(ExploredTest::hasFailedInWorker).toList()) {
      if (missed.remove(TestPlan.keyOf(test.test()), Miss.NOT_EXPLORED)) {
        details.remove(TestPlan.keyOf(test.test()));
        needsTestJvm = true;
      }
    }
    return new RepetitionResult(
        step,
        kept,
        passed,
        outcomes.started(),
        missed,
        details,
        outcomes.firstException(),
        hasChecked,
        hasStoppedAfterPass,
        needsTestJvm);
  }

  private static Stream<ExploredTest> exploredIn(Run run) {
    return Stream.ofNullable(run.exploration()).flatMap(all -> all.tests().stream());
  }

  private static boolean hasChecked(DeepStep step, Run run) {
    Sharing sharing = run.coverage().sharing();
    return switch (step) {
      case REHEARSALS -> run.rehearsals() != null && !run.rehearsals().methods().isEmpty();
      case TWINS, SHARING ->
          sharing != null && sharing.twins() != null && sharing.twins().twinned() > 0;
      case RERUNS -> false;
      case EXPLORATION -> exploredIn(run).anyMatch(ExploredTest::isExplored);
    };
  }

  /** Drops what the ordinary run has already counted or judged, given the JVM's latest step. */
  private static Run keptPartOf(
      Run run,
      Repetition repetition,
      DeepStep step,
      DeepStep reached,
      Map<String, Miss> missed,
      boolean hasNotStarted) {
    List<Notice> notices = new ArrayList<>();
    for (Notice notice : run.notices()) {
      if (notice.kind() == Notice.Kind.INCOMPLETE) {
        notices.add(StepLedger.broken(reached, notice.text()));
      } else if (step != DeepStep.SHARING && KEPT.contains(notice.kind())) {
        notices.add(notice);
      }
    }
    if (hasNotStarted) {
      notices.add(
          StepLedger.broken(
              step, "no test JVM started. See " + repetition.origin.suite.output() + "."));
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
                    step == DeepStep.TWINS ? sharing.twins() : null)),
        notices,
        step == DeepStep.EXPLORATION
            ? keptPartOf(
                run.exploration(),
                repetition.isInPlace && !repetition.origin.exploresInPlace,
                missed)
            : null,
        step == DeepStep.REHEARSALS ? run.rehearsals() : null,
        null);
  }

  /**
   * Drops the failures that no schedule has caused: that of a test whose connection was refused,
   * and in place that of a test which fails without the scheduler too.
   *
   * @param isInPlace whether Redflag has chosen to explore in place, and not the user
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
            .filter(test -> test.stopped() == ExploredTest.Stopped.TIME || test.isOutOfTime())
            .count();
  }
}
