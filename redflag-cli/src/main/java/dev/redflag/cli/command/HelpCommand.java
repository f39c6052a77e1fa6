package dev.redflag.cli.command;

import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code redflag help}: prints the help of a command, also of a nested one. */
@Command(
    name = "help",
    header = "Shows the help of a command.",
    exitCodeList = {" 0:success", "64:usage error"})
@NullMarked
final class HelpCommand extends Subcommand {

  @Parameters(paramLabel = "COMMAND", description = "A command, such as run or fleet status.")
  List<String> names = new ArrayList<>();

  @Override
  public Integer call() throws CommandException {
    CommandLine command = spec.root().commandLine();
    for (String name : names) {
      CommandLine next = command.getSubcommands().get(name);
      if (next == null) {
        throw CommandException.usage(
            "there is no command '"
                + String.join(" ", names)
                + "'; 'redflag help' lists the commands");
      }
      command = next;
    }
    command.usage(spec.commandLine().getOut());
    return ExitStatus.FINE;
  }
}
