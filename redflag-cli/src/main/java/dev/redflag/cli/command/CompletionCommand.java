package dev.redflag.cli.command;

import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import java.io.PrintWriter;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;

/** {@code redflag completion}: prints a completion script for a shell. */
@Command(
    name = "completion",
    exitCodeList = {" 0:success", "64:usage error"},
    header = "Prints the completion script for bash or zsh.")
@NullMarked
@SuppressWarnings("NullAway.Init") // picocli injects the fields
final class CompletionCommand extends Subcommand {

  @Parameters(paramLabel = "SHELL", description = "bash or zsh.")
  String shell;

  @Override
  public Integer call() throws CommandException {
    CommandLine root = spec.root().commandLine();
    PrintWriter out = spec.commandLine().getOut();
    switch (shell) {
      case "bash" -> out.print(AutoComplete.bash("redflag", root));
      case "zsh" -> out.print("#compdef redflag\n\n" + zsh("_redflag", root) + "_redflag \"$@\"\n");
      default ->
          throw CommandException.usage("the shell is '" + shell + "', but must be bash or zsh");
    }
    out.flush();
    return ExitStatus.FINE;
  }

  /** Returns the zsh functions that complete a command and its subcommands. */
  private static String zsh(String function, CommandLine command) {
    StringBuilder functions = new StringBuilder();
    StringBuilder body = new StringBuilder(function + "() {\n  _arguments -S");
    for (OptionSpec option : command.getCommandSpec().options()) {
      String value =
          option.arity().max() == 0 ? "" : ":" + escaped(option.paramLabel()) + ":_files";
      body.append(
          " \\\n    '*"
              + option.longestName()
              + "["
              + escaped(first(option.description()))
              + "]"
              + value
              + "'");
    }
    Map<String, CommandLine> subcommands = command.getSubcommands();
    if (subcommands.isEmpty()) {
      return body + " \\\n    '*:file:_files'\n}\n\n";
    }
    body.append(
        " \\\n    '1:command:("
            + String.join(" ", subcommands.keySet())
            + ")' '*::argument:->rest' && return\n");
    body.append("  case $words[1] in\n");
    subcommands.forEach(
        (name, subcommand) -> {
          functions.append(zsh(function + "_" + name, subcommand));
          body.append("    " + name + ") " + function + "_" + name + " ;;\n");
        });
    return functions.toString() + body + "  esac\n}\n\n";
  }

  private static String first(String[] description) {
    return description.length == 0 ? "" : description[0].replace("%%", "%");
  }

  private static String escaped(String text) {
    return text.replaceAll("[\\[\\]:\\\\]", "\\\\$0").replace("'", "'\\''");
  }
}
