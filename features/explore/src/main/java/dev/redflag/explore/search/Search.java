package dev.redflag.explore.search;

import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.run.Notice;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.schedule.Roster;
import dev.redflag.explore.story.Failures;
import dev.redflag.runtime.mode.replay.Rules.Granularity;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs schedules of one subject until one fails or a limit is reached. The {@link Planner} chooses
 * each schedule, {@link Meaning} classifies its outcome, {@link Triage} examines failures, and the
 * {@link Budget} ends the search.
 */
final class Search {
  /** With more threads that earlier schedules have left, a test continues in a new JVM. */
  private static final int MAX_OLDER_THREADS = 200;

  private final Explorer explorer;
  private final Subject subject;
  private final Limits limits;
  private final SearchListener listener;
  private final Experience experience;
  private final Novelty novelty;
  private final Planner planner;
  private final Triage triage;
  private final Budget budget;
  private final MemoryNotices memoryNotices;
  private final long start = System.nanoTime();

  Search(Explorer explorer, Subject subject, Limits limits, SearchListener listener) {
    this.explorer = explorer;
    this.subject = subject;
    this.limits = limits;
    this.listener = listener;
    this.experience = new Experience(subject, limits);
    this.novelty = new Novelty(limits.learned());
    this.planner = new Planner(subject, limits, explorer.options, experience);
    this.triage =
        new Triage(
            explorer,
            subject,
            limits,
            experience,
            planner,
            stop -> listener.onProgress(resultOf(stop, true)));
    this.memoryNotices = new MemoryNotices(explorer);
    this.budget = new Budget(limits, novelty, this::millis);
  }

  SearchResult run() {
    explorer.racy.addAll(limits.learned().racy());
    explorer.takeNewFindings(); // They occurred outside of a schedule.
    while (true) {
      Stop stop = run(planner.next(budget.schedules(), explorer.racy.triggers()));
      stop = stop == null ? budget.check(planner.hasStallsLeft()) : stop;
      if (stop != null) {
        memoryNotices.publish(subject.name());
        String cost = budget.describeCost(subject.name(), subject.isProgram(), stop);
        if (cost != null) {
          RunNotices.add(Notice.Kind.WARNING, cost);
        }
        return resultOf(stop, false);
      }
      SearchResult soFar = resultOf(Stop.TIME, false);
      listener.onProgress(soFar);
      if (listener.isCancelled()) {
        return soFar;
      }
    }
  }

  /** Runs one schedule, and returns why the search ends with it, if it does. */
  private @Nullable Stop run(Attempt attempt) {
    Plan plan = attempt.plan();

    Outcome outcome = plan.run(attempt.strategy(), budget.scheduleMillis());
    budget.onInitializer(outcome.trace().slowestInitializer());
    Meaning meaning = Meaning.of(attempt.kind(), outcome, subject.isSkipped(), experience);
    record(attempt, outcome, meaning);
    return switch (meaning) {
      case SKIPPED -> attempt.isOrdinary() ? Stop.SKIPPED : Stop.SKIPPED_IF_LATE;
      case ABANDONED, CUT_OFF -> onAbandoned(outcome);
      case ENDLESS_STALL -> triage.afterFailure();
      case UNSERVED -> Stop.early(Doubt.LISTENS.reason);
      case DOUBTFUL -> onDoubtful(plan, outcome);
      case PASSED -> attempt.isOrdinary() ? onPassed(plan, outcome) : null;
      case LATE -> triage.onLate(plan, Objects.requireNonNull(attempt.moment()), outcome);
      case FAILED ->
          triage.onFailed(
              plan.reportingRaces(attempt.isOrdinary() || Verifier.marginOf(outcome) == 0),
              outcome);
    };
  }

  private void record(Attempt attempt, Outcome outcome, Meaning meaning) {
    planner.learn(attempt, outcome, meaning);
    memoryNotices.add(outcome.trace());
    if (attempt.isOrdinary()) {
      triage.saveNewRaces(attempt.plan(), outcome);
    }
    if (meaning.isComplete() || meaning == Meaning.ENDLESS_STALL) {
      budget.onEnded(attempt.kind(), outcome);
    }
    if (!meaning.isComplete() && meaning != Meaning.SKIPPED) {
      triage.onAborted();
    }
  }

  private @Nullable Stop onAbandoned(Outcome outcome) {
    Stop stop = budget.onAbandoned(outcome);
    if (stop != null && (experience.passes() == 0 || stop.reason() != null)) {
      RunNotices.add(Notice.Kind.WARNING, Failures.describeUnfinished(subject.name(), outcome));
    }
    return stop;
  }

  private @Nullable Stop onDoubtful(Plan plan, Outcome outcome) {
    boolean hasPassed = experience.passes() > 0;
    Doubt doubt = Objects.requireNonNull(Doubt.of(outcome.ending(), hasPassed));
    experience.onDoubt(doubt);
    triage.onDoubtful(doubt, plan, outcome);
    return budget.onDoubtful(doubt, outcome, hasPassed);
  }

  private @Nullable Stop onPassed(Plan plan, Outcome outcome) {
    triage.onPassed(plan, outcome);
    experience.onPassed(outcome);
    if (limits.inSuite()
        && budget.schedules() == 1
        && outcome.trace().steps().stream().allMatch(step -> step.thread().equals(Roster.ROOT))) {
      return Stop.ONE_THREAD;
    }
    long older =
        outcome.threads().keySet().stream().filter(id -> id.startsWith(Roster.OLDER)).count();
    return older > MAX_OLDER_THREADS ? Stop.LEAKS_THREADS : null;
  }

  private long millis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) - triage.millis();
  }

  private SearchResult resultOf(Stop stop, boolean analyzing) {
    Lessons lessons =
        switch (stop.sequel()) {
          case NONE, NEW_JVM -> null;
          case JVM_PER_SCHEDULE -> Lessons.NONE;
          case NEXT_SCHEDULE ->
              new Lessons(
                  budget.schedules(),
                  limits.learned().passes() + experience.passes(),
                  explorer.racy.triggers(),
                  novelty.hashes(),
                  novelty.repeats(),
                  planner.profile(Granularity.FINE),
                  planner.profile(Granularity.COARSE));
        };
    return triage.resultOf(budget.entry(subject.name(), stop), stop, analyzing, lessons);
  }
}
