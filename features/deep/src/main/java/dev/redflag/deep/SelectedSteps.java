package dev.redflag.deep;

import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.Options;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The steps of deep that the options or a baseline select to follow an ordinary run. */
public final class SelectedSteps {
  final List<DeepStep> steps;

  /** How many further runs in a row must add nothing to a baseline, or 0. */
  final int stableRuns;

  /** Whether a baseline begins with a short exploration. */
  final boolean exploresForBaseline;

  private final Map<Option, String> ordinary;

  private SelectedSteps(Map<Option, String> given, int stableRuns) throws OptionException {
    Options options = Options.of(given);
    this.ordinary = new EnumMap<>(given);
    this.steps = takeFrom(ordinary);
    this.stableRuns = stableRuns;
    this.exploresForBaseline =
        steps.isEmpty() && !given.containsKey(Option.EXPLORE) && options.explore().supported();
    if (options.explore().program()) {
      ordinary.put(Option.EXPLORE, "true"); // A JVM that runs a program explores it itself.
    }
  }

  /**
   * Returns the selection, or null if nothing is to be repeated.
   *
   * @param stableRuns how many further runs in a row must add nothing to a baseline, or 0
   */
  public static @Nullable SelectedSteps of(Map<Option, String> given, int stableRuns)
      throws OptionException {
    if (given.containsKey(Option.REPLAY)) {
      return null;
    }
    SelectedSteps selected = new SelectedSteps(given, stableRuns);
    return (selected.steps.isEmpty() && stableRuns == 0) ? null : selected;
  }

  /** Turns the steps off in some options, and returns those that were on. */
  static List<DeepStep> takeFrom(Map<Option, String> options) throws OptionException {
    List<DeepStep> steps = new ArrayList<>();
    for (DeepStep step : DeepStep.SELECTABLE) {
      if (Options.flag(step.option, options)) {
        steps.add(step);
        options.put(step.option, "false"); // This overrides the environment of a test JVM.
      } else {
        options.remove(step.option);
      }
    }
    return steps;
  }

  /** Returns the options of the ordinary run. */
  public Map<Option, String> ordinary() {
    return new EnumMap<>(ordinary);
  }
}
