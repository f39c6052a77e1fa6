package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The command reference is generated from the help. It leaves the options of the agent to their own
 * page, so a second golden file has the whole help of the commands that take them.
 */
class CommandReferenceTest {
  private static final Path PAGE = Path.of("../docs/commands.md");
  private static final Path OPTIONS = Path.of("../docs/options.md");
  private static final Path HELP = Path.of("src/test/resources/help.txt");

  private static String help(CommandLine command) {
    var all = command.getCommandSpec().findOption("--help-all");
    if (all != null) {
      all.setValue(true);
    }
    return command
        .getUsageMessage(CommandLine.Help.Ansi.OFF)
        .lines()
        .map(line -> line.stripTrailing() + '\n')
        .collect(Collectors.joining());
  }

  private static CommandLine subcommand(String name) {
    return Main.commandLine().getSubcommands().get(name);
  }

  private static void describe(CommandLine command, StringBuilder page) throws IOException {
    page.append("\n## ").append(command.getCommandSpec().qualifiedName()).append("\n\n");
    String help = help(command);
    if (command.getCommandName().equals("deep")) {
      page.append("It takes the [options](options.md) that apply to a whole run of tests.\n\n");
      help = help.replaceFirst("(?s)What to check:.*(?=Exit status:)", "");
    } else if (command.getCommandName().equals("run")) {
      // Besides the two for help, only the two hidden ones for the commands of deep are not listed.
      assertThat(optionsOfAgent(command)).hasSize(command.getCommandSpec().options().size() - 4);
      page.append("It takes all the [options](options.md) except `--since`.\n\n");
      help = help.replaceFirst("(?s)What to check:.*(?=Exit status:)", "");
    } else if (command.getCommandName().equals("explore")) {
      List<OptionSpec> options = optionsOfAgent(command);
      page.append("It also takes these [options](options.md): ")
          .append(
              options.stream()
                  .map(o -> '`' + o.longestName() + '`')
                  .collect(Collectors.joining(", ")))
          .append(".\n\n");
      options.forEach(command.getCommandSpec()::remove);
      help = help(command);
    }
    page.append("```text\n").append(help).append("```\n");
    for (CommandLine subcommand : command.getSubcommands().values()) {
      describe(subcommand, page);
    }
  }

  private static List<OptionSpec> optionsOfAgent(CommandLine command) throws IOException {
    String page = Files.readString(OPTIONS);
    return command.getCommandSpec().options().stream()
        .filter(
            o ->
                page.contains("\n| `" + o.longestName() + '`')
                    || page.contains("\n| `" + o.longestName() + ' '))
        .toList();
  }

  private static void assertGolden(Path file, String text) throws IOException {
    if ("rewrite".equals(System.getProperty("redflag.golden"))) {
      Files.writeString(file, text);
    }
    assertThat(Files.readString(file))
        .as("regenerate with -Dredflag.golden=rewrite")
        .isEqualTo(text);
  }

  @Test
  void thePageMatchesTheHelp() throws IOException {
    StringBuilder page =
        new StringBuilder("# Commands\n\nThis page is generated from `--help-all`.\n");
    describe(Main.commandLine(), page);
    assertGolden(PAGE, page.toString());
  }

  @Test
  void theShortHelpFitsOnAPageAndStartsWithExamples() {
    for (String name : List.of("run", "deep")) {
      String help = subcommand(name).getUsageMessage(CommandLine.Help.Ansi.OFF);
      assertThat(help.lines()).hasSizeLessThanOrEqualTo(60);
      assertThat(help).containsSubsequence("Examples:", "Options:", "--help-all");
    }
    assertThat(Main.commandLine().getUsageMessage(CommandLine.Help.Ansi.OFF))
        .contains("\n  run ", "\n  deep ")
        .doesNotContain("\n  fleet ");
  }

  @Test
  void theHelpOfRunAndExploreIsUnchanged() throws IOException {
    assertGolden(HELP, help(subcommand("run")) + '\n' + help(subcommand("explore")));
  }
}
