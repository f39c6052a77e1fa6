package dev.redflag.agent.output;

import dev.redflag.agent.options.ExploreOptions;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.Options;
import dev.redflag.analysis.run.Notice;
import dev.redflag.detectors.ProductionNames;
import dev.redflag.instrument.config.Optimization;
import dev.redflag.runtime.work.RunningTests;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * Reports the options that had no effect in this JVM. Options that contradict each other are
 * refused before the run.
 *
 * @param isBuildTool whether this JVM is checked only because of the option {@code
 *     check-build-tool}
 * @param reportsInBackground whether an agent thread reports the races
 */
@NullMarked
public record IdleOptions(
    Options options,
    Map<Option, String> texts,
    ExplorationLog explorations,
    boolean isBuildTool,
    boolean reportsInBackground)
    implements Runnable {
  private static final String NOT_EXPLORED =
      "nothing was explored. Add the option explore, or mark a test with @Explore";

  @Override
  public void run() {
    if (options.explore().worker()) {
      return;
    }
    checkExploration();
    checkDetector();
    checkPruning();
    if (!options.twins().rows() && options.deep() == null && options.repeat() == null) {
      report("no call was to be rehearsed. Add the option rows", Option.ROW_HOSTS);
    }
    if (!isBuildTool) {
      report("no JVM of Maven or Gradle would have been left unchecked", Option.CHECK_BUILD_TOOL);
    }
    if (!reportsInBackground) {
      report(
          "the other options, or a debugger, need the racing thread to report",
          Option.BACKGROUND_REPORTS);
    }
  }

  private boolean samples() {
    return options.chase() != null || options.collide() != null;
  }

  private boolean usesCache() {
    return !samples() || (options.collide() != null && options.collide().watchesNearMisses());
  }

  private void checkExploration() {
    ExploreOptions explore = options.explore();
    if (explore.replay() != null) {
      report(
          "a replay runs only its own schedule",
          Option.TWINS,
          Option.ROWS,
          Option.SCHEDULES,
          Option.IN_PLACE,
          Option.TOTAL);
    } else if (!explore.all() && !explorations.hasExplored() && options.deep() == null) {
      report(
          NOT_EXPLORED,
          Option.SCHEDULES,
          Option.IN_PLACE,
          Option.WEAK_MEMORY,
          Option.EARLY_TIMEOUTS,
          Option.MAX_STALL,
          Option.TOTAL,
          Option.NOT_EXPLORED,
          Option.SCHEDULE_DIR);
      // Exploration keeps its own files in that directory.
      if (options.cache() == null && usesCache()) {
        report("the class cache is off", Option.CACHE_DIR);
      }
      if (!samples()) {
        report(NOT_EXPLORED, Option.SEED, Option.FOR);
      }
    }
  }

  private void checkDetector() {
    boolean isCaper = options.detector().equals(ProductionNames.CAPER);
    String ignored = "the detector " + options.detector() + " does not use it";
    if (options.pair() != null) {
      report("only the sites of the option pair are checked", Option.INCLUDES, Option.EXCLUDES);
    }
    if (samples() || isCaper) {
      report(
          ignored,
          Option.ONLY_PROJECT,
          Option.RULES,
          Option.HISTORY,
          Option.THREAD_SAFE,
          Option.NOT_TWINNED,
          Option.FAIL_TESTS,
          Option.DISABLED_TESTS);
      if (options.collide() == null) {
        report(ignored, Option.INCLUDES, Option.EXCLUDES, Option.AIM);
      }
      if (samples()) {
        report(ignored, Option.CLASSDUMPDIR);
        if (!usesCache()) {
          report(ignored, Option.CACHE, Option.CACHE_DIR);
        }
      } else {
        report(ignored, Option.BUDGET, Option.DELAY);
        report(
            "the detector caper reports no races",
            Option.SUPPRESSIONS,
            Option.NO_SHIPPED_SUPPRESSIONS,
            Option.BASELINE,
            Option.FAIL_ON,
            Option.FAIL_ON_SUSPECTED,
            Option.PROJECT_CODE,
            Option.TEST_CODE,
            Option.HALT_ON_RACE,
            Option.NO_VALUES,
            Option.EXIT_CODE);
      }
    } else if ((texts.containsKey(Option.FAIL_TESTS) || texts.containsKey(Option.DISABLED_TESTS))
        && RunningTests.started() == 0
        && RunNotices.all().stream().noneMatch(n -> n.kind() == Notice.Kind.SKIPPED_TEST)) {
      report("no test ran", Option.FAIL_TESTS, Option.DISABLED_TESTS);
    }
  }

  private void checkPruning() {
    if (!texts.containsKey(Option.PRUNE)) {
      return;
    } else if (options.chase() != null) {
      add(Option.PRUNE, "the detector racechaser does not use it");
      return;
    }
    List<String> words = List.of(texts.getOrDefault(Option.PRUNE, "").split(":", -1));
    for (Optimization optimization : Optimization.values()) {
      if (optimization.isRemoved()
          && (words.contains(optimization.word()) || words.contains(optimization.offWord()))) {
        RunNotices.add(
            Notice.Kind.UNUSED,
            "the switch for "
                + optimization.word()
                + " in option 'prune' had no effect, because that optimization no longer exists.");
      }
    }
  }

  /** Returns true if the user may not have chosen an option for this run. */
  private boolean isPreset(Option option) {
    return switch (option) {
      // The build plugins, which alone pass the option progress, set these by default.
      case FAIL_TESTS, SCHEDULE_DIR, FAIL_ON, BASELINE -> texts.containsKey(Option.PROGRESS);
      case CACHE, CACHE_DIR -> Objects.equals(texts.get(option), System.getenv(option.variable()));
      default -> false;
    };
  }

  private void report(String reason, Option... idle) {
    for (Option option : idle) {
      boolean isOff = List.of("false", "off", "no").contains(texts.getOrDefault(option, "off"));
      if (!isOff && !isPreset(option)) {
        add(option, reason);
      }
    }
  }

  /** Reports an option that had no effect, unless it has one in another JVM of the run. */
  public static void add(Option option, String reason) {
    RunNotices.add(
        Notice.Kind.UNUSED, "option '" + option.key() + "' had no effect, because " + reason + ".");
  }
}
