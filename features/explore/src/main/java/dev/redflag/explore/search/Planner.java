package dev.redflag.explore.search;

import dev.redflag.agent.options.ExploreOptions;
import dev.redflag.explore.runtime.model.Dice;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.strategy.Guided;
import dev.redflag.explore.runtime.strategy.PriorityStrategy;
import dev.redflag.explore.runtime.strategy.Stalling;
import dev.redflag.explore.runtime.strategy.Stalling.Moment;
import dev.redflag.explore.runtime.strategy.Strategy;
import dev.redflag.runtime.mode.replay.Rules.Granularity;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Decides which schedule a search runs next. */
final class Planner {
  /** A test first runs this often without preemptions, which shows whether it can be repeated. */
  private static final int PLAIN_RUNS = 2;

  /** With weak memory, one schedule in this many still has no stale reads. */
  private static final int FRESH_PERIOD = 5;

  private final Subject subject;
  private final Limits limits;
  private final ExploreOptions options;
  private final Experience experience;
  private final Dice seeds;
  private final Rotation rotation;
  private final Stalls stalls;
  private boolean patient;
  private boolean spurious = true;

  Planner(Subject subject, Limits limits, ExploreOptions options, Experience experience) {
    this.subject = subject;
    this.limits = limits;
    this.options = options;
    this.experience = experience;
    this.seeds = new Dice(Dice.mix(limits.seed()) + subject.name().hashCode());
    this.rotation = new Rotation(seeds.nextLong(), limits.learned());
    boolean mayStall = !limits.hasOwnJvm() && !limits.earlier().hasMargin();
    this.stalls =
        new Stalls(
            ~limits.seed() + subject.name().hashCode(),
            mayStall ? options.stalls().searchedMillis() : 0);
    // No second run could show that a failure needs virtual time.
    this.patient = limits.hasOwnJvm();
    for (int i = 0; i < limits.learned().schedules(); i++) {
      seeds.nextLong();
    }
  }

  /**
   * Returns the next schedule.
   *
   * @param number the number of schedules so far
   * @param racy the triggers of the accesses that have raced
   */
  Attempt next(int number, Set<String> racy) {
    if (stalls.isDue()) {
      Moment moment = stalls.next();
      Plan plan = planOf(stalls.nextSeed(), Granularity.COARSE, number, racy).reportingRaces(false);
      return moment == null
          ? new Attempt(Attempt.Kind.SURVEY, plan, Guided.withoutPreemptions(), null)
          : new Attempt(
              Attempt.Kind.STALL, plan, new Stalling(moment, stalls.limitMillis()), moment);
    }
    long seed = seeds.nextLong();
    Granularity granularity = number == 0 ? Granularity.COARSE : Granularity.FINE;
    Strategy strategy = Guided.withoutPreemptions();
    if (subject.isProgram() || number >= PLAIN_RUNS) {
      Rotation.Choice choice = rotation.next(~seed, spurious);
      granularity = choice.granularity();
      strategy = configure(choice.strategy(), number);
    }
    return new Attempt(
        Attempt.Kind.ORDINARY, planOf(seed, granularity, number, racy), strategy, null);
  }

  /** A test's enum constants vary only in its first JVM, whose failures another one checks. */
  private Plan planOf(long seed, Granularity granularity, int number, Set<String> racy) {
    Plan plan =
        Plan.of(
                subject,
                seed,
                experience.rules(granularity, options.weakMemory()),
                racy,
                patient ? experience.patience() : 0,
                experience.leaks())
            .awaitingClients(experience.clientMillis());
    boolean varies =
        subject.isProgram() || (number >= PLAIN_RUNS && limits.earlier().searches() == 0);
    return varies ? plan : plan.withFixedConstants();
  }

  private Strategy configure(PriorityStrategy strategy, int number) {
    if (options.weakMemory() && number % FRESH_PERIOD != 0) {
      strategy.allowStaleReads();
    }
    if (options.stalls().earlyTimeouts()) {
      strategy.allowEarlyTimeouts(TimeUnit.MILLISECONDS.toNanos(options.stalls().failingMillis()));
    }
    if (patient) {
      strategy.forbidHaste();
    }
    return strategy;
  }

  /** Aims the later schedules with what one has shown. */
  void learn(Attempt attempt, Outcome outcome, Meaning meaning) {
    if (attempt.isOrdinary() && meaning.isComplete()) {
      rotation.learn(attempt.plan().rules().granularity(), outcome.trace());
    }
    if (meaning == Meaning.PASSED) {
      switch (attempt.kind()) {
        case ORDINARY -> stalls.onPassed(outcome.trace());
        case SURVEY -> stalls.survey(outcome.trace());
        case STALL -> stalls.onTried(outcome.trace());
      }
    }
    // Time is real for what is outside control.
    if (outcome.outsideCause() != null || !(meaning.isComplete() || meaning == Meaning.DOUBTFUL)) {
      stalls.limitTo(0);
    }
  }

  boolean hasStallsLeft() {
    return stalls.remain();
  }

  void limitStallsTo(long millis) {
    stalls.limitTo(millis);
  }

  /** Keeps time from outrunning threads that work. */
  void forbidHaste() {
    patient = true;
  }

  void forbidSpuriousWakeUps() {
    spurious = false;
  }

  Lessons.Profile profile(Granularity granularity) {
    return rotation.profile(granularity);
  }
}
