package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The command reference is generated from the help. */
class CommandReferenceTest {
  private static final Path PAGE = Path.of("../docs/commands.md");

  private static void describe(CommandLine command, StringBuilder page) {
    page.append("\n## ").append(command.getCommandSpec().qualifiedName()).append("\n\n```text\n");
    command
        .getUsageMessage(CommandLine.Help.Ansi.OFF)
        .lines()
        .forEach(line -> page.append(line.stripTrailing()).append('\n'));
    page.append("```\n");
    command.getSubcommands().values().forEach(subcommand -> describe(subcommand, page));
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
