package dev.redflag.agent.options;

import dev.redflag.text.Quotes;
import dev.redflag.text.TestPattern;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The options of running tests as twins. Tests with {@code @Twins} use them too.
 *
 * @param all whether every test runs as twins
 * @param threadSafe the patterns of the classes that are meant to be shared, separated by colons
 * @param notTwinned the patterns of the tests that run once
 * @param rows whether the calls of the tests are rehearsed on their database
 * @param rowHosts the patterns of the hosts, besides loopback, whose databases a rehearsal may use
 */
@NullMarked
public record TwinOptions(
    boolean all, String threadSafe, List<String> notTwinned, boolean rows, List<String> rowHosts) {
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
        isOn(Option.ROWS, texts, ""),
        Quotes.split(
            Options.patterns(Option.ROW_HOSTS, texts.getOrDefault(Option.ROW_HOSTS, "")), ":"));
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
    return TestPattern.anyMatches(notTwinned, name);
  }
}
