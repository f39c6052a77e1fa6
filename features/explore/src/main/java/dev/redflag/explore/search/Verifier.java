package dev.redflag.explore.search;

import dev.redflag.analysis.finding.Failure;
import dev.redflag.explore.runtime.hook.ConstantHashes;
import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.schedule.Roster;
import dev.redflag.explore.runtime.schedule.Trace;
import dev.redflag.explore.runtime.strategy.Guided;
import dev.redflag.explore.runtime.strategy.PartialOrderSampling;
import dev.redflag.explore.runtime.strategy.Replay;
import dev.redflag.explore.runtime.strategy.Stalling;
import dev.redflag.explore.runtime.strategy.Stalling.Moment;
import dev.redflag.explore.runtime.strategy.Strategy;
import dev.redflag.explore.search.Suspect.FailedSchedule;
import dev.redflag.explore.story.Diagnosis;
import dev.redflag.explore.story.Failures;
import dev.redflag.explore.story.Lateness;
import dev.redflag.runtime.mode.replay.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Collects the evidence about a failure that its own JVM can give, within {@link
 * Limits#ANALYSIS_MILLIS} for a whole search.
 */
final class Verifier {
  private static final long RUN_MILLIS = Limits.ANALYSIS_MILLIS / 2;
  private static final int SCHEDULES_TO_PASS = 20;
  private static final int COARSE_SCHEDULES = 30;
  private static final long COARSE_MILLIS = 2_000;
  private static final int WEAKER_SCHEDULES = 40;
  private static final long WEAKER_MILLIS = 10_000;
  private static final long SHORT_STALL_MILLIS = 250;
  private static final int MAX_DELAY = 1 << 12;

  /** A failure with its evidence, and the simplest schedule that shows it. */
  record Analysis(Suspect suspect, Run shown) {}

  /** One schedule, and the plan under which it ran. */
  record Run(Plan plan, Outcome outcome) {}

  private final Subject subject;
  private final long maxMillis;
  private @Nullable Run passed;
  private long nanos;

  /** Creates the verifier, given the time for all its experiments. */
  Verifier(Subject subject, long maxMillis) {
    this.maxMillis = maxMillis;
    this.subject = subject;
  }

  /** Returns the time that the schedules of this class have taken. */
  long millis() {
    return TimeUnit.NANOSECONDS.toMillis(nanos);
  }

  void onPassed(Plan plan, Outcome outcome) {
    passed = new Run(plan, outcome);
  }

  /** Returns true if a failure needed time to advance faster than it really does. */
  boolean isCausedByVirtualTime(Plan plan, Outcome failed, Diagnosis diagnosis, long patience) {
    boolean timeless =
        failed.ending() instanceof Ending.Hang hang && hang.cause() != Ending.Cause.BLOCKED;
    if (!failed.hasty() || timeless || plan.patience() > 0) {
      return false;
    }
    return !failsAlike(
        run(plan.withPatience(patience), Shrinker.following(failed.trace()), RUN_MILLIS),
        diagnosis);
  }

  /** Returns true if a schedule that has passed now fails in the same way as another one. */
  boolean isCausedByRepetition(Diagnosis diagnosis) {
    Outcome again = passed == null ? null : replay(passed.plan, passed.outcome);
    // Where a program waits for a lost thread of the JDK depends on the schedule.
    boolean hangs = again != null && again.ending() instanceof Ending.Hang;
    return failsAlike(again, diagnosis) || (hangs && diagnosis.kind() == Failure.Kind.HANG);
  }

  /** Returns false if a failure has left the subject unable to pass. */
  boolean mayGoOn() {
    return passed == null || millis() >= maxMillis || passesAgain(passed.plan.seed() + nanos);
  }

  /** Returns what is known about a failure without running anything. */
  Suspect firstEvidence(
      Plan plan, Outcome failed, Failure failure, int passes, boolean contaminated) {
    return new Suspect(
        List.of(scheduleOf(plan, failed, failure)), passes, false, false, contaminated, Set.of());
  }

  /**
   * Repeats and shrinks a failure, unless it has damaged the subject's state.
   *
   * @param mustPass whether a passing schedule is searched for if none is known
   */
  Analysis analyze(
      Plan plan, Outcome failed, Diagnosis diagnosis, Suspect first, boolean mustPass) {
    for (int i = 1; mustPass && passed == null && i <= SCHEDULES_TO_PASS; i++) {
      Plan other = plan.reseeded(plan.seed() + i);
      Outcome outcome = run(other, new PartialOrderSampling(other.seed()), RUN_MILLIS);
      passed =
          (outcome != null && outcome.ending() instanceof Ending.Passed)
              ? new Run(other, outcome)
              : null;
    }
    int passes = Math.max(first.passes(), passed == null ? 0 : 1);
    // Two runs in a row rule out state that alternates. The failure's own seed also reveals state
    // that only its random numbers collide with.
    boolean intact = passesAgain(plan.seed()) && passesAgain(~plan.seed());
    boolean shrinks =
        intact || passed == null || (subject.isProgram() && passesAgain(passed.plan.seed()));
    Outcome again = shrinks ? replay(plan, failed) : null;
    if (again == null
        || !failsAlike(again, diagnosis)
        || !failsAlike(replay(plan, failed), diagnosis)) {
      return new Analysis(
          new Suspect(first.schedules(), passes, intact, false, first.contaminated(), Set.of()),
          new Run(plan, failed));
    }
    Run simplest = intact ? coarsen(new Run(plan, again), diagnosis) : new Run(plan, again);
    simplest = intact ? weaken(simplest, diagnosis) : simplest;
    Plan simple = simplest.plan;
    Shrinker shrinker =
        new Shrinker(
            strategy -> run(simple, strategy, RUN_MILLIS), other -> failsAlike(other, diagnosis));
    Outcome shown = shrinker.shrink(simplest.outcome);
    List<FailedSchedule> schedules = new ArrayList<>(first.schedules());
    List<Integer> decisive = shrinker.decisiveSteps(shown);
    if (failsAlike(replay(simple, shown), diagnosis)) {
      schedules.add(
          0,
          scheduleOf(
              simple,
              shown,
              Failures.describe(
                  subject.name(), subject.loader(), shown, subject.output(), decisive),
              decisive));
    }
    Set<String> harmful =
        shrinker.harmfulRaces(shown, plan.racy(), Diagnosis.of(subject.name(), shown).threadId());

    return new Analysis(
        new Suspect(
            schedules,
            passes,
            intact,
            isAlone(shown),
            first.contaminated() || ConstantHashes.hasChanged(),
            harmful),
        new Run(simple, shown));
  }

  /**
   * Looks for the same failure in a schedule that switches only in project code. Its story is
   * clearer, and its replay does not depend on the state of a library.
   */
  private Run coarsen(Run fine, Diagnosis diagnosis) {
    List<Decision> steps = fine.outcome.trace().steps();
    boolean inLibrary = steps.stream().anyMatch(step -> step.isAtPoint() && !step.isDecisive());
    Plan coarse = fine.plan.coarse();
    long end = millis() + COARSE_MILLIS;
    for (int i = 0;
        inLibrary && !coarse.equals(fine.plan) && i < COARSE_SCHEDULES && millis() < end;
        i++) {
      Strategy strategy =
          i == 0
              ? new Replay(steps, false).reading(fine.outcome.trace().staleChoices())
              : new PartialOrderSampling(coarse.seed() + i);
      Outcome outcome = run(coarse, strategy, RUN_MILLIS);
      if (outcome != null && failsAlike(outcome, diagnosis)) {
        return new Run(coarse, outcome);
      } else if (outcome == null || !(outcome.ending() instanceof Ending.Passed)) {
        break;
      }
    }
    return fine;
  }

  /**
   * Looks for the same failure without a spurious wake-up or a stale read: first by order alone,
   * and for a wake-up then with a short stall. Waiting in a loop, or a stronger access mode, would
   * not repair such a failure.
   */
  private Run weaken(Run failed, Diagnosis diagnosis) {
    Trace trace = failed.outcome.trace();
    boolean spurious =
        trace.steps().stream().anyMatch(step -> step.operation() == Operation.SPURIOUS);
    if (!spurious && trace.staleReads().isEmpty()) {
      return failed;
    }
    Plan plan = spurious ? failed.plan.reportingRaces(false) : failed.plan;
    Stalls stalls = new Stalls(plan.seed(), SHORT_STALL_MILLIS);
    long end = millis() + WEAKER_MILLIS;
    for (int i = 0; i < (spurious ? 2 : 1) * WEAKER_SCHEDULES && millis() < end; i++) {
      Moment moment = i < WEAKER_SCHEDULES ? null : stalls.next();
      Strategy unstalled =
          i == 0 ? Guided.withoutPreemptions() : new PartialOrderSampling(plan.seed() + i);
      Outcome outcome =
          run(
              plan,
              moment == null ? unstalled : new Stalling(moment, SHORT_STALL_MILLIS),
              RUN_MILLIS);
      if (outcome != null && failsAlike(outcome, diagnosis)) {
        return new Run(plan, outcome);
      } else if (outcome == null || !(outcome.ending() instanceof Ending.Passed)) {
        break;
      } else if (i == 0) {
        stalls.survey(outcome.trace());
      }
    }
    return failed;
  }

  /** Returns a schedule that fails alike although no wait ends early, if the moment has one. */
  @Nullable Outcome withoutStall(Plan plan, Moment moment, Diagnosis diagnosis) {
    Outcome outcome = run(plan, new Stalling(moment, -1), RUN_MILLIS);
    return failsAlike(outcome, diagnosis) ? outcome : null;
  }

  /**
   * Moves a stall to the last step at which it causes the same failure, and ends it as soon as
   * possible. That is the step on which the other threads rely.
   */
  Outcome shortenStall(Plan plan, Moment moment, Outcome failed, Diagnosis diagnosis) {
    Outcome best = failed;
    int fails = 0;
    int passes = MAX_DELAY;
    while (passes - fails > 1) {
      int delay = passes == MAX_DELAY ? 2 * fails + 1 : (fails + passes) / 2;
      Outcome outcome = run(plan, new Stalling(moment.later(delay), marginOf(best)), RUN_MILLIS);
      if (outcome != null && failsAlike(outcome, diagnosis) && marginOf(outcome) > 0) {
        best = outcome;
        fails = delay;
      } else {
        passes = delay;
      }
    }
    long tooShort = 0;
    while (marginOf(best) - tooShort > 1 && best.trace().earlyWakeUps().size() > 1) {
      long limit = (tooShort + marginOf(best)) / 2;
      Outcome outcome = run(plan, new Stalling(moment.later(fails), limit), RUN_MILLIS);
      long margin = outcome == null ? 0 : marginOf(outcome);
      if (outcome != null && failsAlike(outcome, diagnosis) && margin > 0 && margin <= limit) {
        best = outcome;
      } else {
        tooShort = limit;
      }
    }
    return best;
  }

  /** Returns the length of a schedule's stall in milliseconds, or 0 if it has none. */
  static long marginOf(Outcome outcome) {
    Lateness late = Lateness.of(outcome.trace());
    return late == null ? 0 : late.millis();
  }

  /** Returns the evidence about a failure whose schedule is already as simple as it can be. */
  Suspect check(Plan plan, Outcome failed, Diagnosis diagnosis, Suspect first) {
    boolean intact = passesAgain(plan.seed()) && passesAgain(~plan.seed());
    boolean repeats = failsAlike(replay(plan, failed), diagnosis);
    return new Suspect(
        first.schedules(),
        first.passes(),
        intact,
        repeats && isAlone(failed),
        first.contaminated(),
        Set.of());
  }

  private static boolean isAlone(Outcome outcome) {
    return outcome.trace().steps().stream()
        .noneMatch(step -> step.thread().startsWith(Roster.OLDER));
  }

  static FailedSchedule scheduleOf(Plan plan, Outcome outcome, Failure failure) {
    return scheduleOf(plan, outcome, failure, List.of());
  }

  private static FailedSchedule scheduleOf(
      Plan plan, Outcome outcome, Failure failure, List<Integer> decisive) {
    return new FailedSchedule(
        failure,
        outcome.trace().isTruncated()
            ? null
            : plan.fileOf(outcome.trace()).marking(decisive).text());
  }

  private boolean passesAgain(long seed) {
    Outcome again = passed == null ? null : replay(passed.plan.withSeed(seed), passed.outcome);
    return again != null && again.ending() instanceof Ending.Passed;
  }

  private @Nullable Outcome replay(Plan plan, Outcome outcome) {
    return run(
        plan,
        new Replay(outcome.trace().steps(), false).reading(outcome.trace().staleChoices()),
        RUN_MILLIS);
  }

  /** Runs a schedule, and returns null if no time is left. */
  private @Nullable Outcome run(Plan plan, Strategy strategy, long limitMillis) {
    long left = maxMillis - millis();
    long start = System.nanoTime();
    Outcome outcome = left <= 0 ? null : plan.run(strategy, Math.min(limitMillis, left));
    nanos += System.nanoTime() - start;
    return outcome;
  }

  private boolean failsAlike(@Nullable Outcome outcome, Diagnosis diagnosis) {
    return outcome != null
        && outcome.ending().isFailure()
        && Diagnosis.of(subject.name(), outcome).isLike(diagnosis);
  }
}
