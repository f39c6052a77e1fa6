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
 */
@NullMarked
public record TwinOptions(boolean all, String threadSafe, List<String> notTwinned) {
  static TwinOptions of(Map<Option, String> texts) throws OptionException {
    // A JVM that runs schedules twins only the marked tests, because assertions count there.
    boolean all =
        Options.flag(Option.TWINS, texts)
            && !Options.flag(Option.WORKER, texts)
            && !texts.containsKey(Option.REPLAY);
    String detector = texts.getOrDefault(Option.DETECTOR, "");
    if (all && Options.OF_SOME_EVENTS.contains(detector)) {
      throw new OptionException(
          "option 'twins' needs a detector that sees all events, which '"
              + detector
              + "' does not");
    } else if (all && Options.flag(Option.EXPLORE, texts)) {
      throw new OptionException(
          "options 'twins' and 'explore' need separate runs; to explore the twins of one test, annotate it with @Twins and @Explore");
    }
    return new TwinOptions(
        all,
        Options.patterns(Option.THREAD_SAFE, texts.getOrDefault(Option.THREAD_SAFE, "")),
        Quotes.split(texts.getOrDefault(Option.NOT_TWINNED, ""), ":"));
  }

  /** Returns true if a pattern says that this class or test runs once. */
  public boolean excludes(String name) {
    return TestPattern.anyMatches(notTwinned, name);
  }
}
