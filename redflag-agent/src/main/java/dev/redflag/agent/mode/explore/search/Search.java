package dev.redflag.agent.mode.explore.search;

import dev.redflag.agent.mode.explore.story.Diagnosis;
import dev.redflag.agent.mode.explore.story.Failures;
import dev.redflag.agent.options.StallOptions;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.ExploredTest.Stopped;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.run.Notice;
import dev.redflag.runtime.mode.explore.hook.ConstantHashes;
import dev.redflag.runtime.mode.explore.model.Dice;
import dev.redflag.runtime.mode.explore.schedule.Ending;
import dev.redflag.runtime.mode.explore.schedule.Outcome;
import dev.redflag.runtime.mode.explore.schedule.Roster;
import dev.redflag.runtime.mode.explore.schedule.Rules.Granularity;
import dev.redflag.runtime.mode.explore.strategy.Guided;
import dev.redflag.runtime.mode.explore.strategy.PriorityStrategy;
import dev.redflag.runtime.mode.explore.strategy.Stalling;
import dev.redflag.runtime.mode.explore.strategy.Stalling.Moment;
import dev.redflag.runtime.mode.explore.strategy.Strategy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs schedules of one subject until one fails or a limit is reached. */
final class Search {
  /** The time that the last schedule may take beyond the search's limit. */
  private static final long GRACE_MILLIS = 1_000;

  /** A test first runs this often without preemptions, which shows whether it can be repeated. */
  private static final int PLAIN_RUNS = 2;

  private static final int MAX_ABANDONED = 3;

  private static final String LATE =
      "This does not fail the run, unless the option max-stall is at least this margin.";

  /** With more threads that earlier schedules have left, a test continues in a new JVM. */
  private static final int MAX_OLDER_THREADS = 200;

  private final Explorer explorer;
  private final Subject subject;
  private final Limits limits;
  private final SearchListener listener;
  private final Dice seeds;
  private final Rotation rotation;
  private final Experience experience;
  private final Novelty novelty;
  private final Lessons earlier;
  private final Verifier verifier;
  private final Stalls stalls;
  private final long start = System.nanoTime();
  private final List<Failure> settled = new ArrayList<>();

  /** By id, the suspected failures that a later schedule may prove or refute. */
  private final Map<String, Failure> doubtful = new LinkedHashMap<>();

  private final Map<String, String> raceSchedules = new HashMap<>();

  private int schedules;
  private int completed;
  private int uncontrolled;
  private int abandoned;
  private int doubts;
  private @Nullable String outside;
  private @Nullable Suspect suspect;

  /** The suspected failure with the shortest margin. */
  private @Nullable Failure late;

  private @Nullable Lessons lessons;
  private boolean patient;
  private boolean spurious = true;
  private boolean damaged;

  /** Whether a stall has made the subject fail. Unlike damage, that needs no new JVM. */
  private boolean hasFailed;

  private boolean unfinished;

  Search(Explorer explorer, Subject subject, Limits limits, SearchListener listener) {
    this.explorer = explorer;
    this.subject = subject;
    this.limits = limits;
    this.listener = listener;
    this.seeds = new Dice(Dice.mix(limits.seed()) + subject.name().hashCode());
    this.earlier = Objects.requireNonNullElse(limits.lessons(), Lessons.NONE);
    this.rotation = new Rotation(seeds.nextLong(), earlier);
    this.novelty = new Novelty(earlier);
    this.experience = new Experience(subject, limits);
    this.verifier = new Verifier(subject);
    boolean mayStall = !hasOwnJvm() && !limits.earlier().hasMargin();
    this.stalls =
        new Stalls(
            ~limits.seed() + subject.name().hashCode(),
            mayStall ? explorer.options.stalls().searchedMillis() : 0);
    this.patient = hasOwnJvm(); // No second run could show that a failure needs virtual time.
    for (; schedules < earlier.schedules(); schedules++) {
      seeds.nextLong();
    }
    explorer.racy.addAll(earlier.racy());
  }

  SearchResult run() {
    explorer.takeNewFindings(); // They occurred outside of a schedule.
    ExploredTest end = null;
    while (end == null) {
      end = stalls.isDue() ? runStall() : runSchedule();
      end = end == null ? checkLimits() : end;
      if (end == null && hasOwnJvm()) {
        lessons = learned();
        end = entry(Stopped.TIME, null);
      }
    }
    return resultOf(end, false);
  }

  /** Returns true if this JVM runs only one schedule of the search. */
  private boolean hasOwnJvm() {
    return limits.lessons() != null;
  }

  private Lessons learned() {
    return new Lessons(
        schedules,
        earlier.passes() + experience.passes(),
        explorer.racy.triggers(),
        novelty.hashes(),
        novelty.repeats(),
        rotation.profile(Granularity.FINE),
        rotation.profile(Granularity.COARSE));
  }

  private @Nullable ExploredTest checkLimits() {
    boolean extended =
        schedules < limits.schedules() + limits.extraSchedules() && novelty.showsNewOrders();
    if (schedules >= limits.schedules() && !extended) {
      return entry(Stopped.SCHEDULES, null);
    } else if (!limits.exact() && novelty.isExhausted() && !stalls.remain()) {
      return entry(Stopped.NOTHING_NEW, null);
    }
    ExploredTest now = entry(Stopped.TIME, null);
    boolean late = limits.millis() > 0 && now.millis() >= limits.millis();
    listener.onProgress(resultOf(now, false));
    return (late || listener.isCancelled()) ? now : null;
  }

  /** Runs one schedule, and returns the final entry if the search ends with it. */
  private @Nullable ExploredTest runSchedule() {
    long seed = seeds.nextLong();
    Granularity granularity = schedules == 0 ? Granularity.COARSE : Granularity.FINE;
    Strategy strategy = Guided.withoutPreemptions();
    if (subject.isProgram() || schedules >= PLAIN_RUNS) {
      Rotation.Choice choice = rotation.next(~seed, spurious);
      granularity = choice.granularity();
      strategy = configure(choice.strategy());
    }
    Plan plan = planOf(seed, granularity);
    Outcome outcome = run(plan, strategy);
    saveNewRaces(plan, outcome);
    if (subject.isSkipped()) {
      return ExploredTest.notExplored(subject.name(), "it skips itself");
    } else if (outcome.ending() instanceof Ending.Abandoned given) {
      return onAbandoned(given.reason(), outcome);
    }
    Doubt doubt = Doubt.of(outcome.ending(), experience.passes() > 0);
    if (doubt != null) {
      return onDoubtful(doubt, plan, outcome);
    }
    count(outcome.outsideCause());
    completed++;
    novelty.add(outcome);
    rotation.learn(granularity, outcome.trace());
    return outcome.ending().isFailure() ? onFailed(plan, outcome) : onPassed(plan, outcome);
  }

  /** A test's enum constants vary only in its first JVM, whose failures another one checks. */
  private Plan planOf(long seed, Granularity granularity) {
    Plan plan =
        Plan.of(
                subject,
                seed,
                experience.rules(granularity),
                explorer.racy.triggers(),
                patient ? experience.patience() : 0,
                experience.leaks())
            .awaitingClients(experience.clientMillis());
    boolean varies =
        subject.isProgram() || (schedules >= PLAIN_RUNS && limits.earlier().searches() == 0);
    return varies ? plan : plan.withFixedConstants();
  }

  private Outcome run(Plan plan, Strategy strategy) {
    long limit =
        limits.millis() == 0 ? Limits.SCHEDULE_MILLIS : limits.millis() - millis() + GRACE_MILLIS;
    return plan.run(strategy, limit);
  }

  /**
   * Runs one schedule in which a thread is late. Such a schedule is not normal even if it passes,
   * so the search learns nothing from it, and its data races do not count.
   */
  private @Nullable ExploredTest runStall() {
    Moment moment = stalls.next();
    Plan plan = planOf(stalls.nextSeed(), Granularity.COARSE).reportingRaces(false);
    Outcome outcome =
        run(
            plan,
            moment == null
                ? Guided.withoutPreemptions()
                : new Stalling(moment, stalls.limitMillis()));
    if (subject.isSkipped()) {
      return entry(Stopped.TIME, "it skips itself if a thread is late");
    } else if (outcome.ending() instanceof Ending.Abandoned given) {
      return onAbandoned(given.reason(), outcome);
    }
    count(outcome.outsideCause());
    novelty.addStall(outcome);
    if (Doubt.of(outcome.ending(), false) != null) {
      damaged = true;
      stalls.limitTo(0);
      return afterFailure();
    } else if (outcome.ending().isFailure()) {
      return (moment == null || Verifier.marginOf(outcome) == 0)
          ? onFailed(plan.reportingRaces(Verifier.marginOf(outcome) == 0), outcome)
          : onLate(plan, moment, outcome);
    } else if (moment == null) {
      stalls.survey(outcome.trace());
    } else {
      stalls.onTried(outcome.trace());
    }
    return null;
  }

  /** Finds the margin of a failure with a stall. The search then tries only shorter stalls. */
  private @Nullable ExploredTest onLate(Plan plan, Moment moment, Outcome outcome) {
    Diagnosis diagnosis = Diagnosis.of(subject.name(), outcome);
    boolean contaminated = isContaminated();
    hasFailed = true;
    damaged |= !(outcome.ending() instanceof Ending.Thrown);
    listener.onProgress(resultOf(entry(Stopped.TIME, null), true));
    Outcome ordinary = verifier.withoutStall(plan, moment, diagnosis);
    if (ordinary != null && verifier.mayGoOn()) {
      return onFailed(plan.reportingRaces(Verifier.marginOf(ordinary) == 0), ordinary);
    }
    // If the failure has damaged the subject, every further run fails, and shows nothing.
    Outcome shown =
        ordinary == null ? verifier.shortenStall(plan, moment, outcome, diagnosis) : outcome;
    Failure failure = Failures.describe(subject.name(), shown, List.of());
    long margin = Verifier.marginOf(shown);
    String suppression = explorer.suppressions.coveringId(failure, subject.name());
    if (isKnown(failure) || suppression != null) {
      if (!isKnown(failure) && late == null) {
        late = suspected(Verifier.scheduleOf(plan, shown, failure), LATE);
      }
    } else if (margin <= explorer.options.stalls().failingMillis()) {
      Suspect first =
          verifier.firstEvidence(plan, shown, failure, experience.passes(), contaminated);
      suspect = verifier.check(plan, shown, diagnosis, first);
      late = null;
      return entry(Stopped.FAILURE, null);
    } else {
      late = suspected(Verifier.scheduleOf(plan, shown, failure), LATE);
      stalls.limitTo(margin - 1);
    }
    return afterFailure();
  }

  private Strategy configure(PriorityStrategy strategy) {
    StallOptions options = explorer.options.stalls();
    if (options.earlyTimeouts()) {
      strategy.allowEarlyTimeouts(TimeUnit.MILLISECONDS.toNanos(options.failingMillis()));
    }
    if (patient) {
      strategy.forbidHaste();
    }
    return strategy;
  }

  private void count(@Nullable String outsideCause) {
    schedules++;
    if (outsideCause != null) {
      uncontrolled++;
      stalls.limitTo(0); // Time is real for what is outside control.
      outside = outside == null ? outsideCause : outside;
      RunNotices.add(Notice.Kind.WARNING, "outside the scheduler's control: " + outsideCause + ".");
    }
  }

  private @Nullable ExploredTest onAbandoned(String reason, Outcome outcome) {
    damaged = true;
    if (limits.millis() > 0 && reason.equals(Ending.Abandoned.TIME_LIMIT)) {
      boolean endless =
          millis() / (schedules + 1) < GRACE_MILLIS / 10; // The others were much shorter.
      if (outcome.outsideCause() != null || completed == 0) {
        count(outcome.outsideCause());
      }
      return entry(Stopped.TIME, endless ? "its last schedule did not end" : null);
    }
    count(reason);
    return ++abandoned < MAX_ABANDONED ? null : entry(Stopped.TIME, "it has " + reason);
  }

  /** Records a hang as suspected, unless passing schedules do the same. */
  private @Nullable ExploredTest onDoubtful(Doubt doubt, Plan plan, Outcome outcome) {
    damaged = true;
    if (experience.explains(doubt, outcome)) {
      return doubt == Doubt.LISTENS
          ? entry(Stopped.TIME, doubt.reason)
          : onAbandoned(Ending.Abandoned.TIME_LIMIT, outcome);
    }
    count(outcome.outsideCause());
    experience.onDoubt(doubt);
    Failure failure = Failures.describe(subject.name(), outcome, subject.output());
    if (!limits.earlier().failures().contains(failure.id())
        && !doubtful.containsKey(failure.id())) {
      doubtful.put(
          failure.id(), suspected(Verifier.scheduleOf(plan, outcome, failure), doubt.note));
    }
    boolean hopeless = doubt == Doubt.WORKS && experience.passes() == 0;
    return (hopeless || ++doubts >= doubt.limit) ? entry(Stopped.TIME, doubt.reason) : null;
  }

  private Failure suspected(Suspect.FailedSchedule schedule, String why) {
    return explorer
        .store
        .save(subject.name(), schedule, false)
        .asSuspected(why)
        .withSuppression(explorer.suppressions.coveringId(schedule.failure(), subject.name()));
  }

  private @Nullable ExploredTest onPassed(Plan plan, Outcome outcome) {
    if (experience.passes() == 0) {
      doubtful.values().removeIf(failure -> failure.notes().contains(Doubt.SLEEPS.note));
    }
    experience.onPassed(outcome);
    verifier.onPassed(plan, outcome);
    stalls.onPassed(outcome.trace());
    damaged |= outcome.leftBusyThreads(); // They would slow down the class's other tests.
    boolean alone =
        outcome.trace().steps().stream().allMatch(step -> step.thread().equals(Roster.ROOT));
    if (limits.inSuite() && schedules == 1 && alone) {
      return ExploredTest.notExplored(subject.name(), Explorer.NO_SECOND_THREAD);
    }
    unfinished =
        outcome.threads().keySet().stream().filter(id -> id.startsWith(Roster.OLDER)).count()
            > MAX_OLDER_THREADS;
    return unfinished ? entry(Stopped.TIME, "it leaves too many threads behind") : null;
  }

  private @Nullable ExploredTest onFailed(Plan plan, Outcome outcome) {
    Diagnosis diagnosis = Diagnosis.of(subject.name(), outcome);
    Failure failure = Failures.describe(subject.name(), outcome, subject.output());
    doubtful.remove(failure.id());
    boolean contaminated = isContaminated();
    damaged = true;
    boolean known = isKnown(failure);
    String suppression = explorer.suppressions.coveringId(failure, subject.name());
    listener.onProgress(resultOf(entry(Stopped.TIME, null), true));
    if (hasOwnJvm() && suppression == null) {
      suspect = verifier.firstEvidence(plan, outcome, failure, earlier.passes(), false);
      return entry(Stopped.FAILURE, null);
    } else if (subject.isProgram() && needsOwnJvms(diagnosis)) {
      lessons = Lessons.NONE;
      return entry(Stopped.NOT_EXPLORED, "it cannot be repeated in one JVM");
    } else if (!known
        && verifier.isCausedByVirtualTime(plan, outcome, diagnosis, experience.patience())) {
      patient = true;
    } else if (!known && suppression != null) {
      settled.add(failure.withSuppression(suppression));
    } else if (!known) {
      suspect = verifier.firstEvidence(plan, outcome, failure, experience.passes(), contaminated);
      listener.onProgress(resultOf(entry(Stopped.FAILURE, null), true));
      Verifier.Analysis analysis =
          verifier.analyze(plan, outcome, diagnosis, suspect, !subject.isProgram());
      saveNewRaces(analysis.shown().plan(), analysis.shown().outcome());
      suspect = analysis.suspect();
      if (!limits.inSuite()
          || !Failures.wakesTestCodeSpuriously(analysis.shown().outcome().trace())) {
        return entry(Stopped.FAILURE, null);
      }
      settled.add(
          suspected(
              suspect.schedules().get(0),
              "The wait is in test code, so this does not fail the run."));
      suspect = null;
      spurious = false;
    }
    return afterFailure();
  }

  private boolean isContaminated() {
    return subject.isProgram()
        ? subject.hasSecondCopy()
        : (damaged || hasFailed || explorer.hasRunOthers(subject) || ConstantHashes.hasChanged());
  }

  private boolean isKnown(Failure failure) {
    return limits.earlier().failures().contains(failure.id())
        || settled.stream().anyMatch(other -> other.id().equals(failure.id()));
  }

  /** Returns the final entry if the search cannot go on after a failure that does not end it. */
  private @Nullable ExploredTest afterFailure() {
    unfinished = !verifier.mayGoOn();
    return unfinished ? entry(Stopped.TIME, "a failure has damaged its state") : null;
  }

  private boolean needsOwnJvms(Diagnosis diagnosis) {
    return experience.passes() == 0
        ? subject.hasSecondCopy()
        : verifier.isCausedByRepetition(diagnosis);
  }

  private void saveNewRaces(Plan plan, Outcome outcome) {
    String file = null;
    for (String id : explorer.takeNewFindings()) {
      if (file == null && !outcome.trace().isTruncated()) {
        file = explorer.store.save(subject.name(), id, plan.fileOf(outcome.trace()).text());
      }
      if (file != null) {
        raceSchedules.put(id, file);
      }
    }
  }

  private long millis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) - verifier.millis();
  }

  private ExploredTest entry(Stopped stopped, @Nullable String reason) {
    ExploredTest test =
        new ExploredTest(
            subject.name(),
            schedules,
            novelty.distinct(),
            uncontrolled,
            millis(),
            stopped,
            reason,
            outside);
    return completed > 0
        ? test
        : test.stoppedBy(Stopped.NOT_EXPLORED, "no schedule ended within its limits");
  }

  private SearchResult resultOf(ExploredTest test, boolean analyzing) {
    return new SearchResult(
        test,
        Stream.of(Stream.ofNullable(late), settled.stream(), doubtful.values().stream())
            .flatMap(failures -> failures)
            .toList(),
        suspect,
        Map.copyOf(raceSchedules),
        unfinished,
        damaged || unfinished,
        analyzing,
        lessons);
  }
}
