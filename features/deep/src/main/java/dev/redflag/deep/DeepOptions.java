package dev.redflag.deep;

import dev.redflag.agent.options.Frontend;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.Options;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The user's options, divided into those of the ordinary run and those that steer the later steps.
 *
 * @param totalMillis the time for everything after the ordinary run
 * @param leftOut the flags of the steps that the user has turned off
 * @param failsTests whether a race fails its test in a run without deep
 * @param since the revision since which the change is checked, or null to check everything
 * @param addsStarts whether the start of the application comes on top of the time
 */
public record DeepOptions(
    Map<Option, String> ordinary,
    long totalMillis,
    Set<Option> leftOut,
    boolean failsTests,
    @Nullable String since,
    boolean addsStarts) {
  private static final String TOTAL_OF_CHANGE = "2m";

  /** The first line of a deep run. */
  public static final String INTRODUCTION =
      "Redflag: this run repeats the tests that pass. A repetition changes only what this build has created, or what you have named.";

  /** A build may set these to save time, but a search for bugs checks everything. */
  private static final List<Option> IGNORED =
      List.of(Option.MODE, Option.RETIRE_AFTER, Option.ONLY_PROJECT);

  public static DeepOptions of(Map<Option, String> given) throws OptionException {
    if (given.containsKey(Option.REPEAT)) {
      throw new OptionException(
          "option 'repeat' belongs to a command that deep prints; run that command as it is");
    } else if (given.containsKey(Option.REPLAY)) {
      throw new OptionException(
          "option 'replay' runs one schedule, so it needs an ordinary run instead of deep");
    }
    Map<Option, String> ordinary = new EnumMap<>(Option.class);
    ordinary.putAll(given);
    IGNORED.forEach(ordinary::remove);
    Set<Option> leftOut = EnumSet.noneOf(Option.class);
    for (DeepStep step : DeepStep.SELECTABLE) {
      if (ordinary.containsKey(step.option) && !Options.flag(step.option, ordinary)) {
        leftOut.add(step.option);
      }
    }
    SelectedSteps.takeFrom(ordinary);
    String since = ordinary.remove(Option.SINCE);
    if (since != null && given.containsKey(Option.ONLY_PROJECT)) {
      ordinary.put(Option.ONLY_PROJECT, given.get(Option.ONLY_PROJECT)); // A pull request waits.
    }
    boolean addsStarts = since != null && !ordinary.containsKey(Option.TOTAL);
    if (addsStarts) {
      ordinary.put(Option.TOTAL, TOTAL_OF_CHANGE);
    }
    Option.addDefaults(Frontend.DEEP, ordinary);
    long total = Options.of(ordinary).explore().totalMillis();
    ordinary.remove(Option.TOTAL);
    // A test that races can be repeated, and only the final answer prints what was found.
    ordinary.putAll(
        Map.of(Option.FAIL_TESTS, "false", Option.QUIET, "true", Option.PROGRESS, "false"));
    return new DeepOptions(
        ordinary, total, leftOut, Options.flag(Option.FAIL_TESTS, given), since, addsStarts);
  }

  /** Removes the options that deep ignores from a command that repeats one of its entries. */
  public static void adjustRepeat(Map<Option, String> given) {
    if (given.containsKey(Option.REPEAT)) {
      IGNORED.forEach(given::remove);
    }
  }

  /** Returns the line that announces the ordinary run. */
  public static String firstStep() {
    return "Redflag: step 1 of " + DeepStep.COUNT + ", the ordinary run.";
  }
}
