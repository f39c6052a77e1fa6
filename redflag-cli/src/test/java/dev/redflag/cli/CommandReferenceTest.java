package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The command reference is generated from the help. */
class CommandReferenceTest {
  private static final Path PAGE = Path.of("../docs/commands.md");

  private static void describe(CommandLine command, StringBuilder page) {
    page.append("\n## ").append(command.getCommandSpec().qualifiedName()).append("\n\n");
    if (command.getCommandName().equals("explore")) {
      page.append("It also takes these options of [`run`](#redflag-run): ")
          .append(String.join(", ", removeOptionsOfRun(command)))
          .append(".\n\n");
    }
    page.append("```text\n");
    command
        .getUsageMessage(CommandLine.Help.Ansi.OFF)
        .lines()
        .forEach(line -> page.append(line.stripTrailing()).append('\n'));
    page.append("```\n");
    command.getSubcommands().values().forEach(subcommand -> describe(subcommand, page));
  }

  /** Removes the options that {@code run} describes in the same words, and returns their names. */
  private static List<String> removeOptionsOfRun(CommandLine command) {
    CommandSpec run = command.getParent().getSubcommands().get("run").getCommandSpec();
    List<String> names = new ArrayList<>();
    for (OptionSpec option : List.copyOf(command.getCommandSpec().options())) {
      OptionSpec ofRun = run.findOption(option.longestName());
      if (ofRun != null
          && !option.usageHelp()
          && Arrays.equals(ofRun.description(), option.description())) {
        command.getCommandSpec().remove(option);
        names.add("`" + option.longestName() + "`");
      }
    }
    return names;
  }

  @Test
  void thePageMatchesTheHelp() throws IOException {
    StringBuilder page =
        new StringBuilder("# Commands\n\nThis page is generated from `redflag help`.\n");
    describe(Main.commandLine(), page);
    if ("rewrite".equals(System.getProperty("redflag.golden"))) {
      Files.writeString(PAGE, page);
    }
    assertThat(Files.readString(PAGE))
        .as("regenerate with -Dredflag.golden=rewrite")
        .isEqualTo(page.toString());
  }
}
