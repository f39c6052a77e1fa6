package dev.redflag.agent.options;

import dev.redflag.text.TestPattern;
import java.util.ArrayList;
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
 * @param rowHosts the patterns of the hosts, besides loopback, that repeated calls may reach
 */
@NullMarked
public record TwinOptions(
    boolean all,
    String threadSafe,
    List<String> notTwinned,
    List<String> notRepeated,
    boolean rows,
    List<String> rowHosts) {
  static TwinOptions of(OptionValues values) throws OptionException {
    List<String> hosts = new ArrayList<>(values.patterns(Option.ROW_HOSTS));
    hosts.addAll(values.patterns(Option.ALLOWED_HOSTS));
    return new TwinOptions(
        isOn(
            Option.TWINS,
            values,
            "; to explore the twins of one test, annotate it with @Twins and @Explore"),
        values.joinedPatterns(Option.THREAD_SAFE),
        values.patterns(Option.NOT_TWINNED),
        values.patterns(Option.NOT_REPEATED),
        isOn(Option.ROWS, values, ""),
        List.copyOf(hosts));
  }

  /** A JVM that runs schedules twins only the marked tests, because assertions count there. */
  private static boolean isOn(Option option, OptionValues values, String hint)
      throws OptionException {
    boolean isOn = values.isOn(option) && !values.isOn(Option.WORKER) && !values.has(Option.REPLAY);
    if (isOn && values.isOn(Option.EXPLORE)) {
      throw new OptionException(
          "options '" + option.key() + "' and 'explore' need separate runs" + hint);
    }
    return isOn;
  }

  /** Returns true if a pattern says that this class or test runs once. */
  public boolean excludes(String name) {
    return TestPattern.anyMatches(notTwinned, name) || TestPattern.anyMatches(notRepeated, name);
  }
}
