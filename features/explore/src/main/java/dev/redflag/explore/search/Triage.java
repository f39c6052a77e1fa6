package dev.redflag.explore.search;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.explore.runtime.hook.ConstantHashes;
import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.strategy.Stalling.Moment;
import dev.redflag.explore.story.Diagnosis;
import dev.redflag.explore.story.Failures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects what a search finds, and sorts its failures into known, suspected and real ones. A
 * result of null means that the search goes on.
 */
final class Triage {
  private static final String LATE =
      "This does not fail the run, unless the option max-stall is at least this margin.";

  private static final String LONG_WAIT =
      "Only a timeout of an hour or more ends this wait. That may be intended, so it does not fail the run.";

  private final Explorer explorer;
  private final Subject subject;
  private final Limits limits;
  private final Experience experience;
  private final Planner planner;
  private final Verifier verifier;
  private final Consumer<Stop> onAnalysis;
  private final List<Failure> settled = new ArrayList<>();

  /** By id, the suspected failures that a later schedule may prove or refute. */
  private final Map<String, Failure> doubtful = new LinkedHashMap<>();

  /** The ids of those in which threads only sleep. */
  private final Set<String> sleeping = new HashSet<>();

  private final Map<String, String> raceSchedules = new HashMap<>();
  private @Nullable Suspect suspect;

  /** The suspected failure with the shortest margin. */
  private @Nullable Failure late;

  private boolean damaged;

  /** Whether a stall has made the subject fail. Unlike damage, that needs no new JVM. */
  private boolean hasFailed;

  /**
   * Creates the triage of one search.
   *
   * @param onAnalysis receives, before experiments start, the end that counts if they never finish
   */
  Triage(
      Explorer explorer,
      Subject subject,
      Limits limits,
      Experience experience,
      Planner planner,
      Consumer<Stop> onAnalysis) {
    this.explorer = explorer;
    this.subject = subject;
    this.limits = limits;
    this.experience = experience;
    this.planner = planner;
    this.verifier = new Verifier(subject, limits.analysisMillis(subject.isProgram()));
    this.onAnalysis = onAnalysis;
  }

  /** Returns the time that experiments have taken. */
  long millis() {
    return verifier.millis();
  }

  /** Notes an ordinary schedule that has passed, before the experience does. */
  void onPassed(Plan plan, Outcome outcome) {
    if (experience.passes() == 0) {
      doubtful.keySet().removeAll(sleeping);
    }
    Ending.Hang wait = outcome.trace().longWait();
    if (wait != null) {
      onLongWait(outcome.endingIn(wait));
    }
    verifier.onPassed(plan, outcome);
    damaged |= outcome.leftBusyThreads(); // They would slow down the class's other tests.
  }

  /** The schedule passes in virtual time, so there is none to replay. */
  private void onLongWait(Outcome waiting) {
    Failure failure = Failures.describe(subject.name(), subject.loader(), waiting, List.of());
    if (!limits.earlier().failures().contains(failure.id())) {
      doubtful.putIfAbsent(
          failure.id(),
          failure
              .asSuspected(LONG_WAIT)
              .withSuppression(explorer.suppressions.coveringId(failure, subject.name())));
    }
  }

  /** Notes that the threads of a schedule were aborted, wherever they were. */
  void onAborted() {
    damaged = true;
  }

  /** Records a hang as suspected. */
  void onDoubtful(Doubt doubt, Plan plan, Outcome outcome) {
    Failure failure =
        Failures.describe(subject.name(), subject.loader(), outcome, subject.output());
    if (!limits.earlier().failures().contains(failure.id())
        && !doubtful.containsKey(failure.id())) {
      doubtful.put(
          failure.id(), suspected(Verifier.scheduleOf(plan, outcome, failure), doubt.note));
      if (doubt == Doubt.SLEEPS) {
        sleeping.add(failure.id());
      }
    }
  }

  /** Finds the margin of a failure with a stall. The search then tries only shorter stalls. */
  @Nullable Stop onLate(Plan plan, Moment moment, Outcome outcome) {
    Diagnosis diagnosis = Diagnosis.of(subject.name(), outcome);
    boolean contaminated = isContaminated();
    hasFailed = true;
    damaged |= !(outcome.ending() instanceof Ending.Thrown);
    onAnalysis.accept(Stop.TIME);
    Outcome ordinary = verifier.withoutStall(plan, moment, diagnosis);
    if (ordinary != null && verifier.mayGoOn()) {
      return onFailed(plan.reportingRaces(Verifier.marginOf(ordinary) == 0), ordinary);
    }
    // If the failure has damaged the subject, every further run fails, and shows nothing.
    Outcome shown =
        ordinary == null ? verifier.shortenStall(plan, moment, outcome, diagnosis) : outcome;
    Failure failure = Failures.describe(subject.name(), subject.loader(), shown, List.of());
    long margin = Verifier.marginOf(shown);
    String suppression = explorer.suppressions.coveringId(failure, subject.name());
    if (isKnown(failure) || suppression != null) {
      if (!isKnown(failure) && late == null) {
        late = suspected(Verifier.scheduleOf(plan, shown, failure), LATE);
      }
    } else if (margin <= explorer.options.stalls().failingMillis()
        || Failures.isJoinDeadlock(shown)) {
      Suspect first =
          verifier.firstEvidence(plan, shown, failure, experience.passes(), contaminated);
      suspect = verifier.check(plan, shown, diagnosis, first);
      late = null;
      return Stop.FAILURE;
    } else {
      late = suspected(Verifier.scheduleOf(plan, shown, failure), LATE);
      planner.limitStallsTo(margin - 1);
    }
    return afterFailure();
  }

  /** Examines a failure that needs no stall. */
  @Nullable Stop onFailed(Plan plan, Outcome outcome) {
    Diagnosis diagnosis = Diagnosis.of(subject.name(), outcome);
    Failure failure =
        Failures.describe(subject.name(), subject.loader(), outcome, subject.output());
    doubtful.remove(failure.id());
    boolean contaminated = isContaminated();
    damaged = true;
    boolean known = isKnown(failure);
    String suppression = explorer.suppressions.coveringId(failure, subject.name());
    onAnalysis.accept(Stop.TIME);
    if (limits.hasOwnJvm() && suppression == null) {
      suspect = verifier.firstEvidence(plan, outcome, failure, limits.learned().passes(), false);
      return Stop.FAILURE;
    } else if (subject.isProgram() && needsOwnJvms(diagnosis)) {
      return Stop.NOT_REPEATABLE;
    } else if (!known
        && verifier.isCausedByVirtualTime(plan, outcome, diagnosis, experience.patience())) {
      planner.forbidHaste();
    } else if (!known && suppression != null) {
      settled.add(failure.withSuppression(suppression));
    } else if (!known) {
      suspect = verifier.firstEvidence(plan, outcome, failure, experience.passes(), contaminated);
      onAnalysis.accept(Stop.FAILURE);
      Verifier.Analysis analysis =
          verifier.analyze(plan, outcome, diagnosis, suspect, !subject.isProgram());
      saveNewRaces(analysis.shown().plan(), analysis.shown().outcome());
      suspect = analysis.suspect();
      // A stall may have taken the place of the wake-up.
      Outcome shown = analysis.shown().outcome();
      Outcome woken = Verifier.marginOf(shown) > 0 ? outcome : shown;
      if (!limits.inSuite() || !Failures.wakesTestCodeSpuriously(woken.trace())) {
        return Stop.FAILURE;
      }
      settled.add(
          suspected(
              suspect.schedules().get(0),
              "The wait is in test code, so this does not fail the run."));
      suspect = null;
      planner.forbidSpuriousWakeUps();
    }
    return afterFailure();
  }

  private Failure suspected(Suspect.FailedSchedule schedule, String why) {
    return explorer
        .store
        .save(subject.name(), schedule, false)
        .asSuspected(why)
        .withSuppression(explorer.suppressions.coveringId(schedule.failure(), subject.name()));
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

  private boolean needsOwnJvms(Diagnosis diagnosis) {
    return experience.passes() == 0
        ? subject.hasSecondCopy()
        : verifier.isCausedByRepetition(diagnosis);
  }

  /** Writes the schedule of each race that is new. */
  void saveNewRaces(Plan plan, Outcome outcome) {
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

  /** Checks that the subject can still pass, after a failure that does not end the search. */
  @Nullable Stop afterFailure() {
    return verifier.mayGoOn() ? null : Stop.DAMAGED;
  }

  /** Returns what was found so far. */
  SearchResult resultOf(
      ExploredTest test, Stop stop, boolean analyzing, @Nullable Lessons lessons) {
    boolean unfinished = stop.sequel() == Stop.Sequel.NEW_JVM;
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
