package dev.redflag.agent.output;

import dev.redflag.agent.options.ExploreOptions;
import dev.redflag.agent.options.Mode;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.Options;
import dev.redflag.analysis.run.Notice;
import dev.redflag.runtime.work.RunningTests;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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
  @Override
  public void run() {
    if (options.explore().worker()) {
      return;
    }
    Set<Mode> modes = modes();
    for (Option option : options.parsed().given()) {
      modes.stream()
          .filter(option::isIdleIn)
          .findFirst()
          .ifPresent(mode -> report(mode.whyIdle(), option));
    }
    checkCache(modes);
    if ((texts.containsKey(Option.FAIL_TESTS) || texts.containsKey(Option.DISABLED_TESTS))
        && modes.stream().noneMatch(Option.FAIL_TESTS::isIdleIn)
        && RunningTests.started() == 0
        && RunNotices.all().stream().noneMatch(n -> n.kind() == Notice.Kind.SKIPPED_TEST)) {
      report("no test ran", Option.FAIL_TESTS, Option.DISABLED_TESTS);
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

  /** Returns the modes that the options select, and those that follow from what the JVM did. */
  private Set<Mode> modes() {
    Set<Mode> modes = EnumSet.copyOf(options.parsed().modes());
    ExploreOptions explore = options.explore();
    if (explore.replay() != null) {
      modes.add(Mode.REPLAY);
    } else if (!explore.all() && !explorations.hasExplored() && options.deep() == null) {
      modes.add(Mode.NOTHING_EXPLORED);
      if (options.chase() == null && options.collide() == null) {
        modes.add(Mode.NOTHING_SEARCHED);
      }
    }
    return modes;
  }

  private void checkCache(Set<Mode> modes) {
    if (options.chase() != null) {
      report(Mode.RACE_CHASER.whyIdle(), Option.CACHE, Option.CACHE_DIR);
    } else if (options.collide() != null && !options.collide().watchesNearMisses()) {
      report(Mode.DATA_COLLIDER.whyIdle(), Option.CACHE, Option.CACHE_DIR);
    } else if (options.cache() == null && modes.contains(Mode.NOTHING_EXPLORED)) {
      // Exploration keeps its own files in that directory.
      report("the class cache is off", Option.CACHE_DIR);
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
      boolean isOff =
          !texts.containsKey(option)
              || Objects.equals(options.parsed().values().get(option), false);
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
