package dev.redflag.agent.mode.explore.search;

import dev.redflag.agent.options.ExploreOptions;
import dev.redflag.agent.output.ExplorationLog;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.schedule.ScheduleAnalyses;
import dev.redflag.agent.schedule.Steering;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.explore.ScheduleFile;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.io.IOException;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Explores the subjects of one JVM, one at a time. */
public final class Explorer {
  /**
   * How long to search.
   *
   * @param millis the time budget, or 0 for none
   * @param goesOn receives the number of schedules so far, and returns false to stop
   */
  public record Limits(int schedules, long millis, long seed, IntPredicate goesOn) {}

  /**
   * The result for one subject.
   *
   * @param failure the failure that no suppression covers
   * @param error the exception of that failure
   */
  public record Result(@Nullable Failure failure, @Nullable Throwable error) {
    static final Result PASSED = new Result(null, null);
  }

  final ExploreOptions options;
  final Suppressions suppressions;
  final ExplorationLog log;
  final ScheduleStore store;
  final RacyVariables racy = new RacyVariables();

  /** The ids of the findings that have a schedule, or that occurred outside of one. */
  final Set<String> knownFindings = new HashSet<>();

  private final @Nullable ScheduleFile replay;
  private final long seed;
  private volatile boolean explored;

  /**
   * Creates the explorer.
   *
   * @param replay the only schedule to run
   */
  public Explorer(
      ExploreOptions options,
      @Nullable ScheduleFile replay,
      Suppressions suppressions,
      ExplorationLog log) {
    this.options = options;
    this.replay = replay;
    this.seed = Objects.requireNonNullElse(options.seed(), System.nanoTime() % 1_000_000);
    this.suppressions = suppressions;
    this.log = log;
    this.store = new ScheduleStore(options.directory());
  }

  public ExploreOptions options() {
    return options;
  }

  /** Returns the seed of this JVM's searches. */
  public long seed() {
    return seed;
  }

  /** Returns the name of the program or test whose schedule is replayed, if one is. */
  public @Nullable String replayedSubject() {
    return replay == null ? null : replay.subject();
  }

  /** Searches the schedules of a subject, replays a schedule file, or forces a finding. */
  public synchronized Result explore(Subject subject, Limits limits) {
    ThreadState state = Threads.current();
    boolean outer = state.enterRuntime();
    try {
      Steering steering = ScheduleAnalyses.scheduledSteering();
      if (steering != null) {
        new Forcing(steering, subject).run();
        return Result.PASSED;
      }
      return replay == null
          ? new Search(this, subject, limits).run()
          : new FileReplay(this, subject, replay).run();
    } catch (IOException | RuntimeException | LinkageError e) {
      RunNotices.add(
          Notice.Kind.INCOMPLETE, "the exploration of " + subject.name() + " failed: " + e + ".");
      return Result.PASSED;
    } finally {
      log.commit();
      state.inRuntime = outer;
    }
  }

  void setExplored(boolean value) {
    explored = value;
  }

  /** Returns true if a subject was explored, or the schedule was replayed. */
  public boolean hasExplored() {
    return explored;
  }
}
