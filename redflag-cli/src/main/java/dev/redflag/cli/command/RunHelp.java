package dev.redflag.cli.command;

import dev.redflag.agent.options.Frontend;
import dev.redflag.agent.options.Option;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Stack;
import java.util.function.Predicate;
import java.util.stream.Stream;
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

  /** Adds the options of the table that a command takes, with a short and a complete help. */
  static void addOptions(CommandLine command, Frontend frontend) {
    options(option -> option.isTakenBy(frontend))
        .forEach(option -> command.getCommandSpec().addOption(RunCommand.option(option)));
    addHelp(command, false);
    command
        .getHelpSectionMap()
        .put(
            UsageMessageSpec.SECTION_KEY_OPTION_LIST,
            help -> showsAll(help) ? groups(help) : everyday(help, frontend));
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

  private static String everyday(Help help, Frontend frontend) {
    List<OptionSpec> shown =
        new ArrayList<>(specsOf(help, option -> option.isEverydayIn(frontend)));
    shown.add(help.commandSpec().findOption(HELP_ALL));
    return group(help, "Options", shown);
  }

  /** Returns rows of the table, in its order. */
  static List<Option> options(Predicate<Option> selected) {
    return Stream.of(Option.values()).filter(selected).toList();
  }

  private static List<OptionSpec> specsOf(Help help, Predicate<Option> selected) {
    return options(selected).stream()
        .map(option -> help.commandSpec().findOption(option.key()))
        .filter(Objects::nonNull)
        .toList();
  }

  private static String groups(Help help) {
    List<OptionSpec> rest = new ArrayList<>(help.commandSpec().options());
    rest.removeIf(OptionSpec::hidden);
    StringBuilder out = new StringBuilder();
    for (Option.Group group : Option.Group.values()) {
      List<OptionSpec> specs =
          group == Option.Group.OTHER
              ? List.copyOf(rest)
              : specsOf(help, option -> option.group() == group);
      rest.removeAll(specs);
      out.append(group(help, group.title(), specs));
    }
    return out.toString();
  }

  private static String group(Help help, String title, List<OptionSpec> options) {
    return options.isEmpty()
        ? ""
        : help.createHeading("%n" + title + ":%n") + help.optionListExcludingGroups(options);
  }
}
