package dev.redflag.cli.command;

import dev.redflag.agent.options.Option;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.Stack;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The options of {@code run} and {@code deep}, with their short and their complete help. */
@NullMarked
final class RunHelp {
  static final String HELP_ALL = "--help-all";

  static final Set<Option> EVERYDAY =
      EnumSet.of(
          Option.MODE,
          Option.ONLY_PROJECT,
          Option.EXCLUDES,
          Option.FAIL_ON,
          Option.SUPPRESSIONS,
          Option.BASELINE,
          Option.REPORT,
          Option.JSON);

  static final Set<Option> PRODUCTION =
      EnumSet.of(
          Option.PAIR,
          Option.PAIRS,
          Option.ESCAPE,
          Option.BUDGET,
          Option.DELAY,
          Option.RATE,
          Option.CHOICE,
          Option.SITES,
          Option.STORE,
          Option.PROGRAM);

  private static final String DETECTORS =
      """

      Detectors:
        fasttrack     Happens-before detection; the default, and the one for tests.
        racetrack     Locksets and threadsets; also suspects races that did not occur.
        multirace     Vector clocks combined with locksets.
        racechaser    Tests one --pair of accesses within a time budget.
        datacollider  Samples accesses within a time budget.
        caper         Narrows down the --pairs that may race; reports no races itself.
        eraser        Checks that locks are used consistently; has false positives.
        litehb        Checks one --pair by happens-before; so does fullhb.
      For comparison: djit, basicvc, goldilocks, alias, empty.

      A java command gets the -javaagent flag directly. Any other command gets it
      through JAVA_TOOL_OPTIONS.
      """;

  /** Makes an option imply {@code --help}, because a command may have only one option for help. */
  static final class ImpliesHelp implements CommandLine.IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> rest, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      rest.push("--help");
      return false;
    }
  }

  private RunHelp() {}

  /**
   * Adds options of the table to a command.
   *
   * @param everyday those that {@code --help} shows
   */
  static void addOptions(CommandLine command, Predicate<Option> accepted, Set<Option> everyday) {
    for (Option option : Option.values()) {
      if (option.place() != Option.Place.INTERNAL && accepted.test(option)) {
        command.getCommandSpec().addOption(RunCommand.option(option));
      }
    }
    addHelp(command, false);
    command
        .getHelpSectionMap()
        .put(
            UsageMessageSpec.SECTION_KEY_OPTION_LIST,
            help -> showsAll(help) ? groups(help) : everyday(help, everyday));
  }

  /** Adds both options for help, given whether they show the same. */
  static void addHelp(CommandLine command, boolean isAlwaysComplete) {
    command
        .getCommandSpec()
        .addOption(
            OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Show this help and exit.")
                .build())
        .addOption(
            OptionSpec.builder(HELP_ALL)
                .preprocessor(new ImpliesHelp())
                .hidden(isAlwaysComplete)
                .description("List all options and exit.")
                .build());
  }

  static void addDetectors(CommandLine command) {
    command
        .getHelpSectionMap()
        .put(UsageMessageSpec.SECTION_KEY_FOOTER, help -> showsAll(help) ? DETECTORS : "");
  }

  /** Returns true if the user has asked for the complete help. */
  static boolean showsAll(Help help) {
    return Boolean.TRUE.equals(help.commandSpec().findOption(HELP_ALL).getValue());
  }

  private static String everyday(Help help, Set<Option> options) {
    List<OptionSpec> shown = new ArrayList<>(specsOf(help, options));
    shown.add(help.commandSpec().findOption(HELP_ALL));
    return group(help, "Options", shown);
  }

  private static List<OptionSpec> specsOf(Help help, Set<Option> options) {
    return options.stream()
        .map(option -> help.commandSpec().findOption(option.key()))
        .filter(Objects::nonNull)
        .toList();
  }

  private static String groups(Help help) {
    Map<String, Set<Option>> groups = new LinkedHashMap<>();
    groups.put(
        "What to check",
        EnumSet.of(
            Option.DETECTOR,
            Option.MODE,
            Option.RETIRE_AFTER,
            Option.PREDICT,
            Option.DEADLOCKS,
            Option.ATOMICITY,
            Option.INCLUDES,
            Option.EXCLUDES,
            Option.ONLY_PROJECT,
            Option.RULES,
            Option.CHECK_BUILD_TOOL));
    groups.put(
        "What fails the run",
        EnumSet.of(
            Option.FAIL_ON,
            Option.FAIL_ON_SUSPECTED,
            Option.FAIL_TESTS,
            Option.DISABLED_TESTS,
            Option.PROJECT_CODE,
            Option.TEST_CODE,
            Option.SUPPRESSIONS,
            Option.BASELINE,
            Option.NO_SHIPPED_SUPPRESSIONS,
            Option.EXIT_CODE,
            Option.HALT_ON_RACE));
    groups.put(
        "Reports",
        EnumSet.of(
            Option.REPORT,
            Option.SOURCE_ROOT,
            Option.JSON,
            Option.SESSION,
            Option.RECORD,
            Option.QUIET,
            Option.HISTORY,
            Option.AIM,
            Option.NO_VALUES,
            Option.MBEAN,
            Option.STATS,
            Option.VERBOSE));
    groups.put(
        "Repeating tests", EnumSet.of(Option.TOTAL, Option.NOT_REPEATED, Option.ALLOWED_HOSTS));
    groups.put(
        "Twins and database rows",
        EnumSet.of(
            Option.TWINS, Option.THREAD_SAFE, Option.NOT_TWINNED, Option.ROWS, Option.ROW_HOSTS));
    groups.put(
        "Exploration",
        EnumSet.of(
            Option.EXPLORE,
            Option.SCHEDULES,
            Option.NOT_EXPLORED,
            Option.MAX_STALL,
            Option.EARLY_TIMEOUTS,
            Option.WEAK_MEMORY,
            Option.IN_PLACE,
            Option.REPLAY,
            Option.SCHEDULE_DIR));
    groups.put("Exploration and production", EnumSet.of(Option.SEED, Option.FOR));
    groups.put("Production", PRODUCTION);
    groups.put(
        "Speed",
        EnumSet.of(Option.PRUNE, Option.CACHE, Option.CACHE_DIR, Option.BACKGROUND_REPORTS));
    List<OptionSpec> rest = new ArrayList<>(help.commandSpec().options());
    rest.removeIf(OptionSpec::hidden);
    StringBuilder out = new StringBuilder();
    groups.forEach(
        (title, options) -> {
          List<OptionSpec> specs = specsOf(help, options);
          rest.removeAll(specs);
          out.append(group(help, title, specs));
        });
    return out + group(help, "Other options", rest);
  }

  private static String group(Help help, String title, List<OptionSpec> options) {
    return options.isEmpty()
        ? ""
        : help.createHeading("%n" + title + ":%n") + help.optionListExcludingGroups(options);
  }
}
