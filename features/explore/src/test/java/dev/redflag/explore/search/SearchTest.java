package dev.redflag.explore.search;

import static dev.redflag.explore.search.ScriptedSubject.limits;
import static dev.redflag.explore.search.ScriptedSubject.thrown;
import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.ExploredTest.Stopped;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.schedule.Settings;
import dev.redflag.explore.runtime.schedule.Trace;
import dev.redflag.explore.runtime.strategy.Guided;
import dev.redflag.explore.runtime.strategy.Strategy;
import dev.redflag.explore.story.Story;
import dev.redflag.report.text.FailureText;
import dev.redflag.runtime.mode.replay.Rules;
import dev.redflag.runtime.mode.replay.Rules.Granularity;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchTest {
  private static final Ending ENDLESS = new Ending.Hang(Ending.Cause.OVERRUN, List.of());

  @TempDir Path directory;

  private static Outcome outcome(Ending ending) {
    return new Outcome(
        ending, new Trace(), Map.of(), null, false, Set.of(), Set.of(), false, false);
  }

  @Test
  void aCorrectSubjectStopsWhenNothingIsNewUnlessTheNumberIsGiven() {
    ScriptedSubject subject = new ScriptedSubject("i", "i");
    assertThat(subject.search(limits(300, false, 0), directory).test())
        .matches(test -> test.stopped() == Stopped.NOTHING_NEW && test.schedules() < 300);
    assertThat(subject.search(limits(300, true, 0), directory).test())
        .matches(test -> test.stopped() == Stopped.SCHEDULES && test.schedules() == 300);
  }

  @Test
  void aTestWithOneThreadIsNotExplored() {
    assertThat(new ScriptedSubject("rw").search(limits(9, true, 0), directory).test().reason())
        .isEqualTo(Reason.NO_SECOND_THREAD);
  }

  @Test
  void aFailureIsRepeatedAndShrunkToOneSwitch() {
    Suspect suspect =
        new ScriptedSubject("xxrwx", "xxrwx").search(limits(300, true, 0), directory).suspect();
    assertThat(suspect).matches(found -> found.repeats() && found.intact() && found.passes() >= 2);
    assertThat(suspect.schedules().get(0).failure().steps())
        .filteredOn(Result.Step::critical)
        .hasSize(1);
  }

  @Test
  void theVerifierTellsChanceAndDamageFromASchedule() {
    assertThat(
            new ScriptedSubject("i", "i")
                .ending(run -> run == 5 ? thrown("once") : null)
                .search(limits(9, true, 0), directory)
                .suspect())
        .matches(found -> found.intact() && !found.repeats());
    assertThat(
            new ScriptedSubject("i", "i")
                .ending(run -> run >= 5 ? thrown("full") : null)
                .search(limits(9, true, 0), directory)
                .suspect())
        .matches(found -> !found.intact() && !found.repeats());
  }

  @Test
  void aSwitchAfterBothUpdatesIsNotMarked() {
    ScriptedSubject subject = new ScriptedSubject("rwxx", "rw", "x");
    List<Guided.Turn> turns =
        List.of(
            new Guided.Turn("main", 2),
            new Guided.Turn("main.1", 3),
            new Guided.Turn("main", 4),
            new Guided.Turn("main.2", 2));
    Outcome failed = runFinely(subject, new Guided(turns, List.of(), Map.of()));
    assertThat(Story.fewPreemptions(failed.trace())).containsExactly(1, 6);
    assertThat(shrinkerOf(subject).decisiveSteps(failed)).containsExactly(1);
  }

  @Test
  void aSwitchAwayFromASpinLoopIsNotMarked() {
    ScriptedSubject subject = new ScriptedSubject("srw", "irw");
    List<Guided.Turn> turns =
        List.of(
            new Guided.Turn("main", 2), new Guided.Turn("main.1", 3), new Guided.Turn("main", 5));
    Outcome failed = runFinely(subject, new Guided(turns, List.of(), Map.of()));
    assertThat(Story.fewPreemptions(failed.trace())).containsExactly(1, 4);
    assertThat(shrinkerOf(subject).decisiveSteps(failed)).containsExactly(4);
  }

  private static Shrinker shrinkerOf(ScriptedSubject subject) {
    return new Shrinker(
        strategy -> runFinely(subject, strategy), other -> other.ending().isFailure());
  }

  private static Outcome runFinely(ScriptedSubject subject, Strategy strategy) {
    Rules rules = new Rules(Granularity.FINE, Long.MAX_VALUE, Set.of(), Set.of());
    return subject.run(
        new Settings(Settings.Kind.TEST, 1, 0, 0, rules, 0, Long.MAX_VALUE, Set.of(), 0), strategy);
  }

  @Test
  void aTestStartsWithTwoPlainSchedulesAndEachGetsItsOwnSeed() throws OptionException {
    Subject subject = new ScriptedSubject("i", "i");
    Limits limits = limits(9, true, 0);
    Planner planner =
        new Planner(
            subject, limits, Options.of(Map.of()).explore(), new Experience(subject, limits));
    List<Attempt> attempts =
        IntStream.range(0, 4).mapToObj(number -> planner.next(number, Set.of())).toList();
    assertThat(attempts)
        .map(attempt -> attempt.strategy() instanceof Guided)
        .containsExactly(true, true, false, false);
    assertThat(attempts).map(attempt -> attempt.plan().seed()).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @CsvSource({
    "ORDINARY, SPIN, false, FAILED",
    "ORDINARY, OVERRUN, false, DOUBTFUL",
    "ORDINARY, OVERRUN, true, CUT_OFF",
    "ORDINARY, OVERDUE, false, DOUBTFUL",
    "ORDINARY, OVERDUE, true, FAILED",
    "ORDINARY, UNSERVED, true, DOUBTFUL",
    "STALL, OVERDUE, true, ENDLESS_STALL",
    "STALL, CYCLE, true, FAILED"
  })
  void theMeaningOfAHangDependsOnWhatHasPassed(
      Attempt.Kind kind, Ending.Cause cause, boolean hasPassed, Meaning expected) {
    Experience experience = new Experience(new ScriptedSubject("i"), limits(9, true, 0));
    if (hasPassed) {
      experience.onPassed(outcome(new Ending.Passed()));
    }
    assertThat(Meaning.of(kind, outcome(new Ending.Hang(cause, List.of())), false, experience))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"false, 2", "true, 50"})
  void doubtfulSchedulesEndASearchWithAReasonAndARemedy(boolean exact, int allowed) {
    Budget budget = new Budget(limits(5_000, exact, 0), new Novelty(Lessons.NONE), () -> 0);
    for (int i = 1; i < allowed; i++) {
      assertThat(budget.onDoubtful(Doubt.WORKS, outcome(ENDLESS), true)).isNull();
    }
    assertThat(budget.onDoubtful(Doubt.WORKS, outcome(ENDLESS), true).reason().text())
        .contains("may never end", "the option for");
  }

  @Test
  void withATimeLimitOnlyThatEndsASearchOfDoubtfulSchedules() {
    long[] millis = {0};
    Budget budget =
        new Budget(limits(5_000, false, 100), new Novelty(Lessons.NONE), () -> millis[0]);
    for (; millis[0] < 100; millis[0]++) {
      assertThat(budget.onDoubtful(Doubt.WORKS, outcome(ENDLESS), false)).isNull();
      assertThat(budget.check(false)).isNull();
    }
    assertThat(budget.check(false)).isEqualTo(Stop.TIME);
    assertThat(budget.entry("Main", Stop.TIME).isExplored()).isFalse();
  }

  @Test
  void aSubjectOfWhichNoScheduleEndedKeepsACauseThatIsNotTheTimeLimit() {
    Budget budget = new Budget(limits(99, false, 100), new Novelty(Lessons.NONE), () -> 0);
    Stop stop = null;
    while (stop == null) {
      stop = budget.onAbandoned(outcome(new Ending.Abandoned("calls that did not return")));
    }

    String reason = budget.entry("Main", stop).reason().text();

    assertThat(reason).contains(Reason.NONE_ENDED_IN_TIME.text(), "calls that did not return");
    assertThat(budget.entry("Main", stop).needsMoreTime()).isFalse();
    assertThat(budget.entry("Main", Stop.TIME).needsMoreTime()).isTrue();
  }

  @Test
  void theConsoleSaysWhyASearchStoppedEarlyAndWhereItsThreadsWere() {
    ExploredTest test =
        new ScriptedSubject("i", "i")
            .ending(run -> run > 2 ? new Ending.Abandoned(Ending.Abandoned.TIME_LIMIT) : null)
            .search(limits(99, true, 0), directory)
            .test();
    Run run =
        new Run(new Tool("", "", ""), List.of(), Coverage.NONE)
            .withExploration(Exploration.of(test, 1, List.of(), Map.of()));
    assertThat(FailureText.ofRun(run))
        .contains(
            "the search of a.ShopTest#sells stopped early", "the option for gives them more time");
    assertThat(RunNotices.all())
        .anyMatch(notice -> notice.text().contains("thread \"other1\" at Shop.sell:1"));
    RunNotices.clear();
  }
}
