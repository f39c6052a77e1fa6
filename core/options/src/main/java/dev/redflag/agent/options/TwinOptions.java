package dev.redflag.agent.options;

import dev.redflag.text.TestPattern;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The options of running tests as twins. Tests with {@code @Twins} use them too.
 *
 * @param all whether every test runs as twins
 * @param threadSafe the patterns of the classes that are meant to be shared, separated by colons
 * @param notTwinned the patterns of the tests that run once
 * @param notRepeated the patterns of the tests that no mode repeats
 * @param rows whether the calls of the tests are rehearsed on their database
 * @param allowedHosts the patterns of the hosts that repetitions may use, each followed by its port
 *     if it has one
 * @param allowedPaths the files and directories that repetitions may change
 * @param allowedNative the patterns of the classes whose native code repetitions may run
 * @param restoredPaths the files that an earlier build has created, and that count as this build's
 */
@NullMarked
public record TwinOptions(
    boolean all,
    String threadSafe,
    List<String> notTwinned,
    List<String> notRepeated,
    boolean rows,
    List<String> allowedHosts,
    List<Path> allowedPaths,
    List<String> allowedNative,
    List<Path> restoredPaths) {
  static TwinOptions of(OptionValues values) {
    return new TwinOptions(
        isOn(Option.TWINS, values),
        values.joinedPatterns(Option.THREAD_SAFE),
        values.patterns(Option.NOT_TWINNED),
        values.patterns(Option.NOT_REPEATED),
        isOn(Option.ROWS, values),
        values.patterns(Option.ALLOWED_HOSTS),
        values.list(Option.ALLOWED_PATHS, Path.class),
        values.patterns(Option.ALLOWED_NATIVE),
        values.list(Option.RESTORED_PATHS, Path.class));
  }

  /** A JVM that runs schedules twins only the marked tests, because assertions count there. */
  private static boolean isOn(Option option, OptionValues values) {
    return values.isOn(option) && !values.isOn(Option.WORKER) && !values.has(Option.REPLAY);
  }

  /** Returns true if a pattern says that this class or test runs once. */
  public boolean excludes(String name) {
    return TestPattern.anyMatches(notTwinned, name) || TestPattern.anyMatches(notRepeated, name);
  }

  /** Returns true if the user has named something of their own that repetitions may change. */
  public boolean allowsUserData() {
    return !allowedHosts.isEmpty() || !allowedPaths.isEmpty() || !allowedNative.isEmpty();
  }
}
