package dev.redflag.explore.search;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.explore.runtime.model.Dice;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What one search may spend, and what it knows beforehand.
 *
 * @param schedules the number of schedules
 * @param exact whether the user has chosen that number, so that the search does not stop early
 * @param extraSchedules the further schedules for as long as they show new orders of operations
 * @param millis the time for the search, or 0 for no limit
 * @param inSuite whether the subject is a test that nobody has marked, and that has just passed
 * @param earlier what the subject's searches in other JVMs have found
 * @param stillAlive the stems of the names of the threads that the test's ordinary run left behind
 * @param lessons the state of the search, if this JVM is to run only its next schedule
 */
public record Limits(
    int schedules,
    boolean exact,
    int extraSchedules,
    long millis,
    long seed,
    boolean inSuite,
    Earlier earlier,
    Set<String> stillAlive,
    @Nullable Lessons lessons) {

  /** The real time after which one schedule is abandoned, if the search has no time limit. */
  public static final long SCHEDULE_MILLIS = 60_000;

  /** The time for which a search checks and shrinks its failures, besides its own. */
  public static final long ANALYSIS_MILLIS = 30_000;

  private static final long MIN_ANALYSIS_MILLIS = 5_000;

  /**
   * What the earlier searches of one subject have found.
   *
   * @param searches their number
   * @param failures the ids of the failures that need not be reported again
   * @param hasMargin whether they have shown that the subject depends on time
   */
  public record Earlier(int searches, Set<String> failures, boolean hasMargin) {
    public static final Earlier NONE = new Earlier(0, Set.of(), false);
  }

  /** Returns the time for checking and shrinking failures. A program's limit also bounds that. */
  long analysisMillis(boolean isProgram) {
    return (isProgram && millis > 0)
        ? Math.min(ANALYSIS_MILLIS, Math.max(MIN_ANALYSIS_MILLIS, millis / 2))
        : ANALYSIS_MILLIS;
  }

  /** Returns true if this JVM runs only one schedule of the search. */
  boolean hasOwnJvm() {
    return lessons != null;
  }

  /** Returns what the JVMs of the earlier schedules have handed on. */
  Lessons learned() {
    return lessons == null ? Lessons.NONE : lessons;
  }

  /** Returns the limits for a JVM that runs only the next schedule of a search. */
  public Limits inFreshJvm(int total, long millisLeft, Lessons soFar) {
    return new Limits(total, exact, 0, millisLeft, seed, inSuite, earlier, stillAlive, soFar);
  }

  /** Returns the limits of the search that continues an earlier one, or null if nothing is left. */
  public @Nullable Limits after(ExploredTest done, List<Failure> failures) {
    long left = schedules - done.schedules();
    if (left <= 0 || (millis > 0 && done.millis() >= millis)) {
      return null;
    }
    long time = millis == 0 ? 0 : millis - done.millis();
    // An ordinary failure may have the id of one that needs a stall.
    Set<String> ids =
        failures.stream()
            .filter(failure -> !failure.isOnlyLate())
            .map(Failure::id)
            .collect(Collectors.toSet());
    Earlier found =
        new Earlier(earlier.searches + 1, ids, failures.stream().anyMatch(Failure::isOnlyLate));
    return new Limits(
        (int) left, exact, extraSchedules, time, Dice.mix(seed), inSuite, found, stillAlive, null);
  }
}
