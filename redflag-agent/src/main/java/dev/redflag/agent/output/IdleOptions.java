package dev.redflag.agent.output;

import dev.redflag.agent.options.ExploreOptions;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.Options;
import dev.redflag.analysis.run.Notice;
import dev.redflag.detectors.caper.CaperDetector;
import dev.redflag.runtime.work.RunningTests;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Reports the options that had no effect in this JVM. Options that contradict each other are
 * refused before the run.
 */
@NullMarked
public record IdleOptions(Options options, Map<Option, String> texts, ExplorationLog explorations)
    implements Runnable {
  private static final String NOT_EXPLORED =
      "nothing was explored. Add the option explore, or mark a test with @Explore";

  @Override
  public void run() {
    ExploreOptions explore = options.explore();
    boolean samples = options.chase() != null || options.collide() != null;
    boolean isCaper = options.detector().equals(CaperDetector.NAME);
    if (explore.worker()) {
      return;
    } else if (explore.replay() != null) {
      report(
          "a replay runs only its own schedule", Option.TWINS, Option.SCHEDULES, Option.IN_PLACE);
    } else if (!explore.all() && !explorations.hasExplored()) {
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
      if (!samples) {
        report(NOT_EXPLORED, Option.SEED, Option.FOR);
      }
    }
    String ignored = "the detector " + options.detector() + " does not use it";
    if (samples || isCaper) {
      report(
          ignored,
          Option.RULES,
          Option.HISTORY,
          Option.THREAD_SAFE,
          Option.NOT_TWINNED,
          Option.FAIL_TESTS,
          Option.DISABLED_TESTS);
      if (options.collide() == null) {
        report(ignored, Option.INCLUDES, Option.EXCLUDES, Option.AIM);
      }
      if (samples) {
        report(ignored, Option.CLASSDUMPDIR);
      }
    } else if ((texts.containsKey(Option.FAIL_TESTS) || texts.containsKey(Option.DISABLED_TESTS))
        && RunningTests.started() == 0
        && RunNotices.all().stream().noneMatch(n -> n.kind() == Notice.Kind.SKIPPED_TEST)) {
      report("no test ran", Option.FAIL_TESTS, Option.DISABLED_TESTS);
    }
  }

  private void report(String reason, Option... idle) {
    for (Option option : idle) {
      // The build plugins, which alone pass the option progress, set these two by default.
      boolean byDefault =
          texts.containsKey(Option.PROGRESS)
              && (option == Option.FAIL_TESTS || option == Option.SCHEDULE_DIR);
      if (!byDefault
          && !List.of("false", "off", "no").contains(texts.getOrDefault(option, "off"))) {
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
