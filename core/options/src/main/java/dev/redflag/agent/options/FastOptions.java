package dev.redflag.agent.options;

import dev.redflag.text.Excerpt;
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
  /** Returns the options of a run in fast mode, or null for precise mode. */
  static @Nullable FastOptions of(OptionValues values) throws OptionException {
    if (!values.isIn(Mode.FAST)) {
      return null;
    }
    String detector = values.get(Option.DETECTOR, String.class);
    if (!detector.equals("fasttrack") && !detector.equals("racetrack")) {
      throw new OptionException(
          "mode 'fast' requires detector 'fasttrack' or 'racetrack', but the detector is '"
              + Excerpt.of(detector)
              + "'");
    }
    return new FastOptions(
        values.count(Option.RETIRE_AFTER), values.get(Option.BUDGET, Double.class));
  }
}
