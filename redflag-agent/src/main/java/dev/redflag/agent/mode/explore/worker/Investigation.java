package dev.redflag.agent.mode.explore.worker;

import dev.redflag.agent.mode.explore.frameworks.TestId;
import dev.redflag.agent.mode.explore.search.Limits;
import dev.redflag.agent.mode.explore.search.ScheduleStore;
import dev.redflag.agent.mode.explore.search.SearchResult;
import dev.redflag.agent.mode.explore.search.Suspect;
import dev.redflag.agent.mode.explore.search.Suspect.FailedSchedule;
import dev.redflag.agent.output.ExplorationLog;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.ExploredTest.Stopped;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.run.Notice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Explores one subject to its verdict. A failure counts if a new JVM reproduces it, or if it came
 * and went with its schedule in the JVM that found it. Callers have the detector's hooks off.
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
    Worker start() throws IOException;
  }

  private final @Nullable TestId test;
  private final Searcher searcher;
  private final Workers workers;
  private final ScheduleStore store;
  private final ExplorationLog log;
  private final List<Failure> failures = new ArrayList<>();
  private final Map<String, String> raceSchedules = new HashMap<>();

  /**
   * Creates an investigation.
   *
   * @param test the test, or null for the program, which only this JVM searches
   */
  public Investigation(
      @Nullable TestId test,
      Searcher searcher,
      Workers workers,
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
      if (explored && !total.isExplored()) {
        total = total.stoppedBy(Stopped.TIME, total.reason());
        RunNotices.add(
            Notice.Kind.WARNING,
            "the search of " + total.test() + " could not continue: " + total.reason() + ".");
      }
      failures.addAll(result.settled());
      raceSchedules.putAll(result.raceSchedules());
      boolean mayRestart =
          test != null && searches < MAX_SEARCHES && limits.after(result.test(), Set.of()) != null;
      Suspect suspect = result.suspect();
      boolean goesOn = result.unfinished();
      if (suspect != null) {
        total = judge(suspect, total, limits.inSuite(), mayRestart);
        goesOn = total.stopped() == Stopped.TIME;
      }
      Limits next =
          limits.after(
              result.test(), failures.stream().map(Failure::id).collect(Collectors.toSet()));
      if (!goesOn || !mayRestart || next == null) {
        return Exploration.of(total, seed, failures, raceSchedules);
      }
      limits = next;
    }
  }

  /** Records a failure as what it turns out to be, and returns the subject's entry after it. */
  private ExploredTest judge(
      Suspect suspect, ExploredTest entry, boolean inSuite, boolean mayRestart) throws IOException {
    FailedSchedule simplest = suspect.schedules().get(0);
    String message = " (" + simplest.failure().message() + ")";
    boolean mustRestart = suspect.contaminated() && mayRestart;
    if (inSuite && suspect.passes() == 0) {
      return mustRestart
          ? entry.stoppedBy(Stopped.TIME, null)
          : entry.stoppedBy(Stopped.NOT_EXPLORED, "it passes only without the scheduler" + message);
    }
    FailedSchedule confirmed = confirm(suspect);
    // A program that fails in its first schedule has no earlier run to blame.
    boolean ownEvidence =
        suspect.repeats() && (suspect.intact() || (test == null && suspect.passes() == 0));
    if (confirmed != null || (ownEvidence && !suspect.contaminated())) {
      Failure failure =
          store.save(entry.test(), confirmed == null ? simplest : confirmed, confirmed != null);
      suspect.harmfulRaces().forEach(trigger -> log.addHarm(trigger, failure.message()));
      failures.add(failure);
      return entry.stoppedBy(Stopped.FAILURE, null);
    } else if (mustRestart) {
      return entry.stoppedBy(Stopped.TIME, null);
    } else if (suspect.passes() == 1 && !suspect.intact()) {
      return entry.stoppedBy(Stopped.NOT_EXPLORED, "it cannot be repeated in one JVM" + message);
    }
    failures.add(
        store
            .save(entry.test(), simplest, false)
            .asSuspected("A new JVM did not fail in this way, so this does not fail the run."));
    return entry.stoppedBy(mayRestart ? Stopped.TIME : Stopped.FAILURE, "a suspected failure");
  }

  /** Returns the simplest schedule under which a new JVM fails in the same way, if there is one. */
  private @Nullable FailedSchedule confirm(Suspect suspect) throws IOException {
    // A second run proves nothing about a subject that may fail whenever it runs twice.
    boolean mayRunTwice = suspect.passes() > 1 || suspect.intact();
    Set<String> tried = new HashSet<>();
    for (FailedSchedule schedule : suspect.schedules()) {
      String file = schedule.file();
      if (file != null && tried.add(file)) {
        try (Worker worker = workers.start()) {
          Failure again = worker.replay(test, file, test != null && mayRunTwice);
          Failure first = schedule.failure();
          if (again != null
              && again.id().equals(first.id())
              && (first.kind() == Failure.Kind.HANG || again.location().equals(first.location()))) {
            return schedule;
          }
        }
      }
    }
    return null;
  }
}
