package dev.redflag.agent.options;

import dev.redflag.text.Excerpt;
import dev.redflag.text.Spelling;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The options of fast mode.
 *
 * @param retireAfter how many executions of a site are checked per thread before it retires
 * @param budget the share of the run time, from 0 to 1, that re-arming may cost
 */
@NullMarked
public record FastOptions(int retireAfter, double budget) {
  private static final int DEFAULT_RETIRE_AFTER = 1_000;
  private static final int MAX_RETIRE_AFTER = 60_000;

  /** Returns the options of a run in fast mode, or null for precise mode. */
  static @Nullable FastOptions of(String detector, Map<Option, String> texts)
      throws OptionException {
    if (!isFast(texts.get(Option.MODE))) {
      if (texts.containsKey(Option.RETIRE_AFTER)) {
        throw new OptionException("option 'retire-after' requires mode 'fast'");
      }
      return null;
    }
    if (!detector.equals("fasttrack") && !detector.equals("racetrack")) {
      throw new OptionException(
          "mode 'fast' requires detector 'fasttrack' or 'racetrack', but the detector is '"
              + Excerpt.of(detector)
              + "'");
    }
    if (texts.containsKey(Option.RECORD)) {
      throw new OptionException(
          "option 'record' needs all accesses, which mode 'fast' does not check");
    }
    return new FastOptions(
        retireAfter(texts.get(Option.RETIRE_AFTER)), ChaseOptions.share(texts.get(Option.BUDGET)));
  }

  /** Returns whether a value of the option {@code mode} selects fast mode. */
  static boolean isFast(@Nullable String mode) throws OptionException {
    return switch (mode == null ? "precise" : mode.strip().toLowerCase(Locale.ROOT)) {
      case "precise" -> false;
      case "fast" -> true;
      default ->
          throw OptionException.invalid(
              "mode",
              String.valueOf(mode),
              "precise or fast" + Spelling.hint(String.valueOf(mode), List.of("precise", "fast")));
    };
  }

  static int retireAfter(@Nullable String text) throws OptionException {
    if (text == null) {
      return DEFAULT_RETIRE_AFTER;
    }
    int executions = text.strip().matches("[0-9]{1,9}") ? Integer.parseInt(text.strip()) : 0;
    if (executions < 1 || executions > MAX_RETIRE_AFTER) {
      throw OptionException.invalid("retire-after", text, "a number from 1 to " + MAX_RETIRE_AFTER);
    }
    return executions;
  }
}
