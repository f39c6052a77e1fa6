package dev.redflag.agent.options;

import dev.redflag.detectors.DetectorCatalog;
import dev.redflag.detectors.ProductionNames;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The properties of a run that decide whether an option applies. A run has several of them. */
@NullMarked
public enum Mode {
  EXACT("the default detector in precise mode, without option 'pairs'"),
  DEFAULT_DETECTOR("the default detector"),
  PRECISE("a detector that checks all accesses in precise mode"),
  ALL_EVENTS("a detector that sees all events"),
  FAST("mode 'fast'"),
  RACE_CHASER(ProductionNames.RACE_CHASER),
  DATA_COLLIDER(ProductionNames.DATA_COLLIDER),
  CAPER(ProductionNames.CAPER),
  LITE_HB(ProductionNames.LITE_HB),
  FULL_HB(ProductionNames.FULL_HB),

  // The following are known only when the JVM ends. Their text says why an option had no effect.
  REPLAY("a replay runs only its own schedule"),
  NOTHING_EXPLORED("nothing was explored. Add the option explore, or mark a test with @Explore"),
  /** The JVM has neither explored nor sampled. */
  NOTHING_SEARCHED(NOTHING_EXPLORED.text);

  private final String text;

  Mode(String text) {
    this.text = text;
  }

  /** Returns the modes that the options of a run select. */
  static Set<Mode> of(String detector, boolean isFast, boolean hasPairs) {
    Set<Mode> modes = isFast ? EnumSet.of(FAST) : EnumSet.noneOf(Mode.class);
    for (Mode mode : values()) {
      if (mode.isDetector() && detector.startsWith(mode.text)) {
        modes.add(mode);
        return modes;
      }
    }
    modes.add(ALL_EVENTS);
    if (!isFast) {
      modes.add(PRECISE);
    }
    if (detector.equals(DetectorCatalog.DEFAULT)) {
      modes.add(DEFAULT_DETECTOR);
      if (!isFast && !hasPairs) {
        modes.add(EXACT);
      }
    }
    return modes;
  }

  /** Names alternatives, as in "mode 'fast', or detector 'racechaser' or 'datacollider'". */
  public static String describe(Set<Mode> anyOf) {
    List<String> parts = new ArrayList<>();
    boolean afterDetector = false;
    for (Mode mode : anyOf) {
      if (!mode.isDetector()) {
        parts.add(mode.text);
      } else if (afterDetector) {
        parts.add(parts.remove(parts.size() - 1) + " or '" + mode.text + "'");
      } else {
        parts.add("detector '" + mode.text + "'");
      }
      afterDetector = mode.isDetector();
    }
    return String.join(", or ", parts);
  }

  /** Returns why an option that is idle in this mode had no effect. */
  public String whyIdle() {
    return isDetector() ? "the detector " + text + " does not use it" : text;
  }

  /** Returns true if the user selects this mode by naming it. */
  boolean isChosenByName() {
    return this == FAST || isDetector();
  }

  private boolean isDetector() {
    return compareTo(RACE_CHASER) >= 0 && compareTo(FULL_HB) <= 0;
  }
}
