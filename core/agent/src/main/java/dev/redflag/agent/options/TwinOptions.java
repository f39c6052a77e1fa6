package dev.redflag.agent.options;

import dev.redflag.text.Quotes;
import dev.redflag.text.TestPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
  static TwinOptions of(Map<Option, String> texts) throws OptionException {
    boolean all =
        isOn(
            Option.TWINS,
            texts,
            "; to explore the twins of one test, annotate it with @Twins and @Explore");
    return new TwinOptions(
        all,
        Options.patterns(Option.THREAD_SAFE, texts.getOrDefault(Option.THREAD_SAFE, "")),
        Quotes.split(texts.getOrDefault(Option.NOT_TWINNED, ""), ":"),
        Quotes.split(texts.getOrDefault(Option.NOT_REPEATED, ""), ":"),
        isOn(Option.ROWS, texts, ""),
        hosts(texts));
  }

  private static List<String> hosts(Map<Option, String> texts) throws OptionException {
    List<String> hosts = new ArrayList<>();
    for (Option option : List.of(Option.ROW_HOSTS, Option.ALLOWED_HOSTS)) {
      hosts.addAll(Quotes.split(Options.patterns(option, texts.getOrDefault(option, "")), ":"));
    }
    return List.copyOf(hosts);
  }

  /** A JVM that runs schedules twins only the marked tests, because assertions count there. */
  private static boolean isOn(Option option, Map<Option, String> texts, String hint)
      throws OptionException {
    boolean isOn =
        Options.flag(option, texts)
            && !Options.flag(Option.WORKER, texts)
            && !texts.containsKey(Option.REPLAY);
    String detector = texts.getOrDefault(Option.DETECTOR, "");
    if (isOn && Options.OF_SOME_EVENTS.contains(detector)) {
      throw new OptionException(
          "option '"
              + option.key()
              + "' needs a detector that sees all events, which '"
              + detector
              + "' does not");
    } else if (isOn && Options.flag(Option.EXPLORE, texts)) {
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
