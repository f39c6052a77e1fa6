package dev.redflag.cli.command;

import dev.redflag.agent.options.Option;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The help of {@code redflag run}: its options in groups, the detectors, and examples. */
@NullMarked
final class RunHelp {
  static final String FOOTER =
      """

      Detectors:
        fasttrack     Happens-before detection; the default, and the one for tests.
        racetrack     Locksets and threadsets; also suspects races that did not occur.
        multirace     Vector clocks combined with locksets.
        racechaser    Tests one --pair of accesses within a time budget.
        datacollider  Samples accesses within a time budget.
        caper         Narrows down the --pairs that may race; reports no races itself.
        For comparison: djit, basicvc, goldilocks, eraser, alias, empty, litehb, fullhb.

      Examples:
        redflag run -- java -cp app.jar com.acme.Main
        redflag run --fail-on project --report out -- mvn test
        redflag run --twins -- mvn test
        redflag run --includes com.acme --suppressions races.txt -- gradle test
        redflag run --mode fast -- java -jar load-test.jar
        redflag run --detector datacollider --budget 2%% -- java -jar server.jar
      """;

  private RunHelp() {}

  /** Makes the help of a command show its options in groups. */
  static void groupOptions(CommandLine command) {
    command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, RunHelp::groups);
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
            Option.MBEAN));
    groups.put(
        "Twins and database rows",
        EnumSet.of(
            Option.TWINS, Option.THREAD_SAFE, Option.NOT_TWINNED, Option.ROWS, Option.ROW_HOSTS));
    groups.put(
        "Exploration",
        EnumSet.of(
            Option.EXPLORE,
            Option.SCHEDULES,
            Option.MAX_STALL,
            Option.EARLY_TIMEOUTS,
            Option.WEAK_MEMORY,
            Option.IN_PLACE,
            Option.REPLAY,
            Option.SCHEDULE_DIR));
    groups.put(
        "Production",
        EnumSet.of(
            Option.PAIR,
            Option.PAIRS,
            Option.ESCAPE,
            Option.BUDGET,
            Option.DELAY,
            Option.SEED,
            Option.RATE,
            Option.CHOICE,
            Option.SITES,
            Option.FOR,
            Option.STORE,
            Option.PROGRAM));
    List<OptionSpec> rest = new ArrayList<>(help.commandSpec().options());
    StringBuilder out = new StringBuilder();
    groups.forEach(
        (title, options) -> {
          List<OptionSpec> specs =
              options.stream().map(option -> help.commandSpec().findOption(option.key())).toList();
          rest.removeAll(specs);
          out.append(group(help, title, specs));
        });
    return out + group(help, "Other options", rest);
  }

  private static String group(Help help, String title, List<OptionSpec> options) {
    return help.createHeading("%n" + title + ":%n") + help.optionListExcludingGroups(options);
  }
}
