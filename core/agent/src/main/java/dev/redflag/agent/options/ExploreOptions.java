package dev.redflag.agent.options;

import dev.redflag.analysis.explore.ScheduleFile;
import dev.redflag.detectors.DetectorCatalog;
import dev.redflag.text.Quotes;
import dev.redflag.text.TestPattern;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
 * @param deep whether this JVM belongs to a deep run
 * @param seed the seed of the search, or null for a random one
 * @param jobs the number of JVMs that share the schedules of a program
 * @param replay the file of the only schedule to run
 * @param directory where schedule files are written
 * @param failsTests whether a failed schedule fails its test
 * @param totalMillis the time for all exploration of a run or a build, or 0 for no limit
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
    boolean deep,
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

  static ExploreOptions of(Map<Option, String> texts) throws OptionException {
    boolean all = Options.flag(Option.EXPLORE, texts);
    boolean supported = isSupported(texts);
    boolean inPlace = Options.flag(Option.IN_PLACE, texts);
    boolean weakMemory = Options.flag(Option.WEAK_MEMORY, texts);
    Path replay = Options.path(Option.REPLAY, texts.get(Option.REPLAY));
    if (!supported && (all || inPlace || weakMemory || replay != null)) {
      throw new OptionException("exploration needs the default detector in precise mode");
    }
    Path cache = Options.path(Option.CACHE_DIR, texts.get(Option.CACHE_DIR));
    boolean limited = takesLimits(texts);
    return new ExploreOptions(
        all && replay == null,
        Options.flag(Option.EXPLORE_MAIN, texts),
        Options.flag(Option.WORKER, texts),
        texts.containsKey(Option.DEEP),
        inPlace && replay == null,
        weakMemory,
        supported,
        count(Option.SCHEDULES, texts.get(Option.SCHEDULES)),
        (limited && texts.containsKey(Option.FOR))
            ? CollideOptions.millis(texts.get(Option.FOR))
            : 0,
        texts.containsKey(Option.SEED)
            ? Long.valueOf(ChaseOptions.seed(texts.get(Option.SEED)))
            : null,
        Math.max(1, count(Option.JOBS, texts.get(Option.JOBS))),
        StallOptions.of(texts),
        replay == null ? null : ScheduleCopies.locate(replay, cache),
        Path.of(texts.getOrDefault(Option.SCHEDULE_DIR, Option.SCHEDULE_DIR.byDefault())),
        !texts.containsKey(Option.FAIL_TESTS) || Options.flag(Option.FAIL_TESTS, texts),
        totalMillis(texts.get(Option.TOTAL)),
        Quotes.split(texts.getOrDefault(Option.NOT_EXPLORED, ""), ":"),
        Quotes.split(texts.getOrDefault(Option.NOT_REPEATED, ""), ":"),
        !Options.flag(Option.QUIET, texts) || Options.flag(Option.PROGRESS, texts),
        cache);
  }

  /** Parses the total time, and returns 0 if there is none. */
  static long totalMillis(@Nullable String text) throws OptionException {
    if (text == null) {
      return 0;
    } else if (!text.matches("[1-9][0-9]{0,8}[smh]?")) {
      throw OptionException.invalid(Option.TOTAL.key(), text, "a time like 90s, 10m or 2h");
    }
    long seconds = text.endsWith("h") ? 3_600 : text.endsWith("m") ? 60 : 1;
    return Long.parseLong(text.replaceFirst("[smh]", "")) * seconds * 1_000;
  }

  /** Returns true if a pattern leaves this class or test out of exploration. */
  public boolean excludes(String name) {
    return TestPattern.anyMatches(notExplored, name) || TestPattern.anyMatches(notRepeated, name);
  }

  /** Returns the time for the search of a program, or 0 for no limit. */
  public long programMillis() {
    return (millis == 0 || totalMillis == 0) ? millis + totalMillis : Math.min(millis, totalMillis);
  }

  private static boolean isSupported(Map<Option, String> texts) throws OptionException {
    return texts
            .getOrDefault(Option.DETECTOR, DetectorCatalog.DEFAULT)
            .equals(DetectorCatalog.DEFAULT)
        && !FastOptions.isFast(texts.getOrDefault(Option.MODE, "precise"))
        && !texts.containsKey(Option.PAIRS);
  }

  /**
   * Returns true if a seed and a time limit apply to exploration, which any marked test may ask
   * for.
   */
  static boolean takesLimits(Map<Option, String> texts) throws OptionException {
    return isSupported(texts)
        || texts.containsKey(Option.EXPLORE)
        || texts.containsKey(Option.REPLAY)
        || texts.containsKey(Option.SCHEDULES);
  }

  /** Parses a positive number, and returns 0 if there is none. */
  static int count(Option option, @Nullable String text) throws OptionException {
    if (text == null) {
      return 0;
    } else if (!text.matches("[1-9][0-9]{0,8}")) {
      throw OptionException.invalid(
          option.key(), text, "a whole number of at least 1, without separators");
    }
    return Integer.parseInt(text);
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
