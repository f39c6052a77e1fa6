package dev.redflag.agent.mode.explore.search;

import dev.redflag.agent.mode.explore.search.Explorer.Limits;
import dev.redflag.agent.mode.explore.search.Explorer.Result;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.run.Notice;
import dev.redflag.runtime.mode.explore.model.Dice;
import dev.redflag.runtime.mode.explore.schedule.Ending;
import dev.redflag.runtime.mode.explore.schedule.Outcome;
import dev.redflag.runtime.mode.explore.schedule.Settings.Outsiders;
import dev.redflag.runtime.mode.explore.strategy.PriorityStrategy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs schedules of one subject until one fails or a limit is reached. */
final class Search {
  /** The real time after which one schedule is abandoned, unless the budget says otherwise. */
  private static final long SCHEDULE_MILLIS = 60_000;

  private static final int MAX_ABANDONED = 3;

  private final Explorer explorer;
  private final Subject subject;
  private final Limits limits;
  private final Dice seeds;
  private final Rotation rotation;
  private final Verifier verifier;
  private final long start = System.nanoTime();
  private final Set<Long> distinct = new HashSet<>();
  private final List<Failure> failures = new ArrayList<>();
  private final Map<String, String> raceSchedules = new HashMap<>();
  private Outsiders outsiders = Outsiders.ASSUME_QUIET;
  private int schedules;
  private int uncontrolled;
  private int abandoned;

  Search(Explorer explorer, Subject subject, Limits limits) {
    this.explorer = explorer;
    this.subject = subject;
    this.limits = limits;
    this.seeds = new Dice(Dice.mix(limits.seed()));
    this.rotation = new Rotation(seeds.nextLong());
    this.verifier = new Verifier(subject, explorer.options.earlyTimeouts());
  }

  Result run() {
    boolean exploredBefore = explorer.hasExplored();
    if (explorer.racy.update()) {
      explorer.log.findings().forEach(finding -> explorer.knownFindings.add(finding.id()));
    }
    while (hasBudget()) {
      Plan plan = nextPlan();
      Outcome outcome = runSchedule(plan);
      explorer.setExplored(exploredBefore || abandoned < schedules);
      if (!outcome.ending().isFailure()) {
        verifier.onPassed(plan, outcome);
        continue;
      }
      Diagnosis diagnosis = Diagnosis.of(subject.name(), outcome);
      if (failures.stream().anyMatch(known -> known.id().equals(diagnosis.id()))) {
        continue;
      }
      Verifier.Verdict verdict = verifier.judge(plan, outcome, diagnosis);
      if (verdict == Verifier.Verdict.CAUSED_BY_VIRTUAL_TIME) {
        outsiders = Outsiders.AWAIT;
      } else if (verdict != Verifier.Verdict.REAL) {
        notExplored(verdict.reason + " (" + diagnosis.message() + ")");
        explorer.setExplored(exploredBefore);
        break;
      } else {
        Result result = report(plan, outcome, diagnosis);
        if (result.failure() != null) {
          return result;
        }
      }
    }
    return Result.PASSED;
  }

  private boolean hasBudget() {
    long elapsed = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    boolean inTime = schedules == 0 || limits.millis() == 0 || elapsed < limits.millis();
    return schedules < limits.schedules()
        && inTime
        && abandoned < MAX_ABANDONED
        && limits.goesOn().test(schedules);
  }

  private Plan nextPlan() {
    long limit = limits.millis() == 0 ? SCHEDULE_MILLIS : Math.max(limits.millis(), 5_000);
    return Plan.of(subject, seeds.nextLong(), explorer.racy.triggers(), outsiders, limit);
  }

  private Outcome runSchedule(Plan plan) {
    PriorityStrategy strategy = rotation.next(~plan.seed());
    if (explorer.options.earlyTimeouts()) {
      strategy.allowEarlyTimeouts();
    }
    Outcome outcome = plan.run(strategy);
    schedules++;
    distinct.add(outcome.trace().hash());
    rotation.learn(outcome.trace());
    String cause = outcome.outsideCause();
    if (outcome.ending() instanceof Ending.Abandoned given) {
      abandoned++;
      cause = given.reason();
    }
    if (cause != null) {
      uncontrolled++;
      outsiders = Outsiders.AWAIT;
      RunNotices.add(Notice.Kind.WARNING, "outside the scheduler's control: " + cause + ".");
    }
    if (explorer.racy.update()) {
      saveNewRaces(plan, outcome);
    }
    publish();
    return outcome;
  }

  private void saveNewRaces(Plan plan, Outcome outcome) {
    String file = null;
    for (Finding finding : explorer.log.findings()) {
      if (!finding.suppressed() && explorer.knownFindings.add(finding.id())) {
        file = file == null ? explorer.store.save(plan, outcome.trace(), finding.id()) : file;
        if (file != null) {
          raceSchedules.put(finding.id(), file);
        }
      }
    }
  }

  private void publish() {
    explorer.log.update(
        new Exploration(
            schedules, distinct.size(), uncontrolled, limits.seed(), failures, raceSchedules));
  }

  private void notExplored(String reason) {
    RunNotices.add(Notice.Kind.WARNING, subject.name() + " was not explored: " + reason + ".");
  }

  private Result report(Plan found, Outcome outcome, Diagnosis diagnosis) {
    String suppression = explorer.suppressions.coveringId(diagnosis.id());
    Plan plan = found.with(Outsiders.IGNORE, found.limitMillis());
    List<String> output = verifier.outputOfFailure();
    Outcome shown = outcome;
    boolean replayable = false;
    if (outcome.outsideCause() == null && verifier.replays(plan, outcome, diagnosis)) {
      Shrinker shrinker =
          new Shrinker(
              plan,
              explorer.options.earlyTimeouts(),
              other -> verifier.failsAlike(other, diagnosis));
      Outcome shrunk = suppression == null ? shrinker.shrink(outcome) : outcome;
      if (verifier.replays(plan, shrunk, diagnosis)) {
        shown = shrunk;
        output = subject.output();
      }
      replayable = true;
      Diagnosis last = Diagnosis.of(subject.name(), shown);
      for (String trigger : shrinker.harmfulRaces(shown, last.threadId())) {
        explorer.log.addHarm(trigger, last.message());
      }
    }
    String file =
        suppression == null ? explorer.store.save(plan, shown.trace(), diagnosis.id()) : null;
    if (explorer.racy.update()) {
      saveNewRaces(plan, shown);
    }
    Failure failure =
        describe(subject, shown, file, replayable, output).withSuppression(suppression);
    failures.add(failure);
    publish();
    return resultOf(failure, shown);
  }

  static Failure describe(
      Subject subject,
      Outcome outcome,
      @Nullable String file,
      boolean replayable,
      List<String> output) {
    Diagnosis diagnosis = Diagnosis.of(subject.name(), outcome);
    return new Failure(
        diagnosis.id(),
        diagnosis.kind(),
        subject.isProgram() ? null : subject.name(),
        diagnosis.message(),
        diagnosis.location(),
        diagnosis.details(),
        file,
        replayable && file != null,
        Story.of(outcome),
        output,
        null);
  }

  static Result resultOf(Failure failure, Outcome outcome) {
    Throwable error = outcome.ending() instanceof Ending.Thrown thrown ? thrown.error() : null;
    return failure.suppressed() ? Result.PASSED : new Result(failure, error);
  }
}
