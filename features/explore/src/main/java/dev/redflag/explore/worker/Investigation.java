package dev.redflag.explore.worker;

import dev.redflag.agent.output.ExplorationLog;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.ExploredTest.Stopped;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.run.Notice;
import dev.redflag.explore.search.Limits;
import dev.redflag.explore.search.ScheduleStore;
import dev.redflag.explore.search.SearchResult;
import dev.redflag.explore.search.Suspect;
import dev.redflag.explore.search.Suspect.FailedSchedule;
import dev.redflag.explore.worker.Judgement.Fact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Explores one subject to its verdict. It collects the facts about each failure, and acts on their
 * {@link Judgement}. Callers have the detector's hooks off.
 */
public final class Investigation {
  /** How many JVMs may search the schedules of one test. */
  private static final int MAX_SEARCHES = 4;

  /** Runs the searches for one subject. */
  public interface Searcher {
    SearchResult search(Limits limits) throws IOException;
  }

  /** Starts the JVMs that confirm a failure. */
  public interface Workers {
    OtherJvm start() throws IOException;
  }

  /** A test that workers explore. */
  public interface Test {
    /** Returns what a worker needs to reach the test. It may change during the first search. */
    Target target();

    /**
     * Returns true if its ordinary run has passed, and false if it has failed or is yet to come.
     */
    boolean hasPassed();

    Supervisor supervisor();
  }

  private final @Nullable Test test;
  private final Searcher searcher;
  private final @Nullable Workers workers;
  private final ScheduleStore store;
  private final ExplorationLog log;
  private final List<Failure> failures = new ArrayList<>();
  private final Map<String, String> raceSchedules = new HashMap<>();

  /** The failure that counts only if the test's ordinary run fails too. */
  private @Nullable Suspect undecided;

  /**
   * Creates an investigation.
   *
   * @param test the test, or null for the program, which only this JVM searches
   * @param workers null if the test runs only in this JVM
   */
  public Investigation(
      @Nullable Test test,
      Searcher searcher,
      @Nullable Workers workers,
      ScheduleStore store,
      ExplorationLog log) {
    this.test = test;
    this.searcher = searcher;
    this.workers = workers;
    this.store = store;
    this.log = log;
  }

  /**
   * Searches, and confirms what the search finds.
   *
   * @param seed the seed that reports show
   */
  public Exploration run(Limits first, long seed) throws IOException {
    ExploredTest total = null;
    Limits limits = first;
    for (int searches = 1; ; searches++) {
      SearchResult result = searcher.search(limits);
      boolean explored = total != null && total.isExplored();
      total = total == null ? result.test() : total.followedBy(result.test());
      if (explored && !total.isExplored() && isOverdue()) {
        total = total.stoppedBy(Stopped.TIME, total.reason());
      } else if (explored && !total.isExplored()) {
        total = total.stoppedBy(Stopped.TIME, total.reason());
        RunNotices.add(
            Notice.Kind.WARNING,
            "the search of " + total.test() + " could not continue: " + total.reason() + ".");
      }
      for (Failure failure : result.settled()) {
        failures.add((failure.isOnlyLate() && !failure.suppressed()) ? replayed(failure) : failure);
      }
      raceSchedules.putAll(result.raceSchedules());
      Suspect suspect = result.suspect();
      // A program's first search gives each schedule a class loader, and a later one a JVM.
      boolean jvmMayMatter =
          test == null
              && searches == 1
              && suspect != null
              && (suspect.passes() == 0 || hasPassedOnlyOnce(suspect));
      boolean mayRestart =
          workers != null
              && (test != null || jvmMayMatter)
              && !isOverdue()
              && searches < MAX_SEARCHES
              && limits.after(result.test(), List.of()) != null;
      boolean goesOn = result.unfinished();
      if (suspect != null) {
        Set<Fact> facts = factsOf(suspect, result.test(), mayRestart);
        if (jvmMayMatter) {
          facts.add(Fact.CONTAMINATED);
        }
        total = judge(suspect, facts, total, limits);
        goesOn = total.stopped() == Stopped.TIME;
      }
      Limits next = limits.after(result.test(), failures);
      if (!goesOn || !mayRestart || isOverdue() || next == null) {
        return Exploration.of(total, seed, failures, raceSchedules);
      }
      limits = next;
    }
  }

  private boolean isOverdue() {
    return test != null && test.supervisor().isOverdue();
  }

  /** Returns the kind of the failure that awaits the test's ordinary run, if there is one. */
  public Failure.@Nullable Kind undecidedKind() {
    return undecided == null ? null : undecided.schedules().get(0).failure().kind();
  }

  /** Returns the result of {@link #run} for a test whose ordinary run has then failed. */
  Exploration afterOrdinaryFailure(Exploration before) throws IOException {
    Suspect suspect = Objects.requireNonNull(undecided);
    ExploredTest entry = fail(suspect, confirm(suspect), before.tests().get(0));
    return Exploration.of(entry, before.seed(), failures, raceSchedules);
  }

  private Set<Fact> factsOf(Suspect suspect, ExploredTest search, boolean mayRestart) {
    // A first run that fails may itself create what the later runs need.
    boolean onlyFirstRunFails = search.schedules() == 1 && !failsAgain(suspect);
    Map<Fact, Boolean> facts =
        Map.of(
            Fact.IN_PLACE,
            workers == null,
            Fact.NEVER_PASSED,
            test != null && (suspect.passes() == 0 || onlyFirstRunFails),
            Fact.PASSED_ORDINARILY,
            test != null && test.hasPassed(),
            Fact.CONTAMINATED,
            suspect.contaminated(),
            Fact.MAY_RESTART,
            mayRestart,
            // A program that fails in its first schedule has no earlier run to blame.
            Fact.FOLLOWS_SCHEDULE,
            suspect.repeats() && (suspect.intact() || suspect.passes() == 0),
            Fact.PASSED_ONLY_ONCE,
            hasPassedOnlyOnce(suspect));
    return facts.entrySet().stream()
        .filter(Map.Entry::getValue)
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(() -> EnumSet.noneOf(Fact.class)));
  }

  private static boolean hasPassedOnlyOnce(Suspect suspect) {
    return suspect.passes() == 1 && !suspect.intact();
  }

  /** A second schedule is the shrunk one, which has failed again. */
  private static boolean failsAgain(Suspect suspect) {
    return suspect.repeats() || suspect.schedules().size() > 1;
  }

  /** Records a failure as what it turns out to be, and returns the subject's entry after it. */
  private ExploredTest judge(Suspect suspect, Set<Fact> facts, ExploredTest entry, Limits limits)
      throws IOException {
    FailedSchedule confirmed = null;
    if (Judgement.of(facts) == Judgement.CONFIRM) {
      confirmed = confirm(suspect);
      facts.add(Fact.REPLAYED);
      if (confirmed != null && passesInNewJvm(suspect, limits)) {
        facts.add(Fact.CONFIRMED);
      }
      if (isOverdue()) {
        facts.removeAll(Set.of(Fact.MAY_RESTART, Fact.PASSED_ONLY_ONCE));
      }
    }
    FailedSchedule simplest = suspect.schedules().get(0);
    String message = " (" + simplest.failure().message() + ")";
    Judgement judgement = Judgement.of(facts);
    return switch (judgement) {
      case RESTART -> entry.stoppedBy(Stopped.TIME, null);
      case NEEDS_TEST_JVM, ASK_TEST_JVM -> {
        undecided = judgement == Judgement.ASK_TEST_JVM ? suspect : null;
        yield entry.stoppedBy(
            Stopped.NOT_EXPLORED,
            Reason.of(
                "it passes only in the test JVM, so it may need an earlier test, or real time"
                    + message));
      }
      case FAILS -> fail(suspect, confirmed, entry);
      case NOT_REPEATABLE ->
          entry.stoppedBy(
              Stopped.NOT_EXPLORED, Reason.of("it cannot be repeated in one JVM" + message));
      case SUSPECTED -> {
        String why =
            isOverdue()
                ? "No time was left to confirm it"
                : (workers == null ? "A replay" : "A new JVM") + " did not fail in this way";
        failures.add(
            store
                .save(entry.test(), simplest, false)
                .asSuspected(why + ", so this does not fail the run."));
        yield entry.stoppedBy(
            facts.contains(Fact.MAY_RESTART) ? Stopped.TIME : Stopped.FAILURE,
            Reason.of("a suspected failure"));
      }
      case CONFIRM -> throw new IllegalStateException("the schedule has been replayed");
    };
  }

  private ExploredTest fail(
      Suspect suspect, @Nullable FailedSchedule confirmed, ExploredTest entry) {
    FailedSchedule shown = confirmed == null ? suspect.schedules().get(0) : confirmed;
    Failure failure = store.save(entry.test(), shown, confirmed != null);
    suspect.harmfulRaces().forEach(trigger -> log.addHarm(trigger, failure.message()));
    failures.removeIf(earlier -> earlier.id().equals(failure.id()));
    failures.add(failure);
    return entry.stoppedBy(Stopped.FAILURE, null);
  }

  /**
   * Returns false if a test has passed only thanks to other tests in its worker. A new JVM then
   * fails under every schedule, and its replay proves nothing.
   */
  private boolean passesInNewJvm(Suspect suspect, Limits limits) throws IOException {
    if (test == null
        || workers == null
        || !suspect.contaminated()
        || (suspect.intact() && failsAgain(suspect))) {
      return true;
    }
    try (OtherJvm worker = workers.start()) {
      Limits once =
          new Limits(
              1,
              true,
              0,
              0,
              limits.seed(),
              limits.inSuite(),
              Limits.Earlier.NONE,
              limits.stillAlive(),
              null);
      SearchResult result = worker.search(test.target(), once).search();
      return result.suspect() == null && result.test().isExplored();
    }
  }

  /** Returns the simplest schedule under which a new JVM fails in the same way, if there is one. */
  private @Nullable FailedSchedule confirm(Suspect suspect) throws IOException {
    // A second run proves nothing about a subject that may fail whenever it runs twice.
    boolean mayRunTwice = suspect.passes() > 1 || suspect.intact();
    Set<String> tried = new HashSet<>();
    for (FailedSchedule schedule : suspect.schedules()) {
      String file = schedule.file();
      if (file != null && tried.add(file) && failsInNewJvm(schedule.failure(), file, mayRunTwice)) {
        return schedule;
      }
    }
    return null;
  }

  /**
   * Marks a failure that does not fail the run as replayable, if a new JVM repeats it. A total time
   * is better spent on other tests.
   */
  private Failure replayed(Failure failure) throws IOException {
    String path = failure.schedule();
    return (path == null || (test != null && test.supervisor().isLimited()))
        ? failure
        : failure.withSchedule(path, failsInNewJvm(failure, Files.readString(Path.of(path)), true));
  }

  private boolean failsInNewJvm(Failure first, String schedule, boolean mayRunTwice)
      throws IOException {
    if (workers == null || isOverdue()) {
      return false;
    }
    try (OtherJvm worker = workers.start()) {
      Failure again =
          worker.replay(test == null ? null : test.target(), schedule, test != null && mayRunTwice);
      return again != null
          && again.id().equals(first.id())
          && (first.kind() == Failure.Kind.HANG || again.location().equals(first.location()));
    }
  }
}
