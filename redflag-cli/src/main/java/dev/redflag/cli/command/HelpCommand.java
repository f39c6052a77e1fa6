package dev.redflag.cli.command;

import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code redflag help}: prints the help of a command, also of a nested one. */
@Command(name = "help", header = "Shows the help of a command.")
@NullMarked
@SuppressWarnings("NullAway.Init") // picocli injects the fields
final class HelpCommand implements Callable<Integer> {
  @Spec CommandSpec spec;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help and exit.")
  boolean help;

  @Parameters(paramLabel = "COMMAND", description = "A command, such as run or fleet status.")
  List<String> names = new ArrayList<>();

  @Override
  public Integer call() throws CommandException {
    CommandLine command = spec.root().commandLine();
    for (String name : names) {
      CommandLine next = command.getSubcommands().get(name);
      if (next == null) {
        throw new CommandException(
            ExitStatus.WRONG_USE,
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
