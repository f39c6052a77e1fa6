package dev.redflag.agent.options;

import dev.redflag.analysis.explore.ScheduleFile;
import dev.redflag.text.TestPattern;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The options of schedule exploration. Tests with {@code @Explore} use them too.
 *
 * @param all whether every test that uses a second thread is explored
 * @param program whether the main class is explored, unless it is a test runner
 * @param worker whether this JVM runs schedules for another one
 * @param inPlace whether tests are explored in the test JVM itself
 * @param weakMemory whether reads may be stale
 * @param supported whether the detector and the mode allow exploration
 * @param schedules the number of schedules, or 0 for the default
 * @param millis the time budget of a program or of one test, or 0 for the default
 * @param repetition whether this JVM repeats the tests of an ordinary run
 * @param seed the seed of the search, or null for a random one
 * @param jobs the number of JVMs that share the schedules of a program
 * @param replay the file of the only schedule to run
 * @param directory where schedule files are written
 * @param failsTests whether a failed schedule fails its test
 * @param totalMillis the time for all exploration of this JVM, or 0 for no limit
 * @param notExplored the patterns of the tests that only run
 * @param notRepeated the patterns of the tests that no mode repeats
 * @param showsProgress whether a test JVM prints its progress and its failures at once
 * @param cacheDirectory the cache directory that the user chose
 */
@NullMarked
public record ExploreOptions(
    boolean all,
    boolean program,
    boolean worker,
    boolean repetition,
    boolean inPlace,
    boolean weakMemory,
    boolean supported,
    int schedules,
    long millis,
    @Nullable Long seed,
    int jobs,
    StallOptions stalls,
    @Nullable Path replay,
    Path directory,
    boolean failsTests,
    long totalMillis,
    List<String> notExplored,
    List<String> notRepeated,
    boolean showsProgress,
    @Nullable Path cacheDirectory) {

  static ExploreOptions of(OptionValues values) throws OptionException {
    Path replay = values.path(Option.REPLAY);
    Path cache = values.path(Option.CACHE_DIR);
    return new ExploreOptions(
        values.isOn(Option.EXPLORE) && replay == null,
        values.isOn(Option.EXPLORE_MAIN),
        values.isOn(Option.WORKER),
        values.isOn(Option.REPETITION),
        values.isOn(Option.IN_PLACE) && replay == null,
        values.isOn(Option.WEAK_MEMORY),
        values.isIn(Mode.EXACT),
        values.count(Option.SCHEDULES),
        values.isIn(Mode.EXACT) ? values.number(Option.FOR) : 0,
        values.has(Option.SEED) ? Long.valueOf(values.seed()) : null,
        values.count(Option.JOBS),
        StallOptions.of(values),
        replay == null ? null : ScheduleCopies.locate(replay, cache),
        values.get(Option.SCHEDULE_DIR, Path.class),
        !values.has(Option.FAIL_TESTS) || values.isOn(Option.FAIL_TESTS),
        values.number(Option.TOTAL),
        values.patterns(Option.NOT_EXPLORED),
        values.patterns(Option.NOT_REPEATED),
        !values.isOn(Option.QUIET) || values.isOn(Option.PROGRESS),
        cache);
  }

  /** Returns true if tests are explored although they have no annotation. */
  public boolean suite() {
    return all && repetition;
  }

  /** Returns true if a pattern leaves this class or test out of exploration. */
  public boolean excludes(String name) {
    return TestPattern.anyMatches(notExplored, name) || TestPattern.anyMatches(notRepeated, name);
  }

  /** Returns the time for the search of a program, or 0 for no limit. */
  public long programMillis() {
    return (millis == 0 || totalMillis == 0) ? millis + totalMillis : Math.min(millis, totalMillis);
  }

  /** Returns the seed of a JVM's searches. Each call may return another one if none was given. */
  public long chooseSeed() {
    return seed == null ? Math.floorMod(System.nanoTime(), 1_000_000) : seed;
  }

  /** Reads the schedule to replay, if there is one. */
  public @Nullable ScheduleFile readReplay() throws OptionException {
    try {
      return replay == null ? null : ScheduleFile.read(replay);
    } catch (IOException e) {
      throw new OptionException(String.valueOf(e.getMessage()));
    }
  }
}
