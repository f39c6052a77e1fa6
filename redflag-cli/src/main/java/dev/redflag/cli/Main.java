package dev.redflag.cli;

import dev.redflag.agent.options.OptionException;
import dev.redflag.analysis.suppress.SuppressionException;
import dev.redflag.cli.command.Commands;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.fleet.StoreException;
import dev.redflag.text.Spelling;
import dev.redflag.text.Throwables;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The entry of {@code redflag}. */
public final class Main {
  private static final String OUT_OF_MEMORY =
      "redflag: ran out of memory; give the command a larger heap, for example with"
          + " JAVA_TOOL_OPTIONS=-Xmx4g.";

  private Main() {}

  /** Runs the command line and ends the JVM with its status. */
  public static void main(String[] arguments) {
    int status;
    try {
      status = commandLine(arguments.length == 0 ? "" : arguments[0]).execute(arguments);
    } catch (OutOfMemoryError e) {
      System.err.println(OUT_OF_MEMORY);
      status = ExitStatus.INCOMPLETE;
    }
    System.exit(isLost() && status == ExitStatus.FINE ? ExitStatus.WRONG_USE : status);
  }

  /** Says so where standard output did not take what was written to it. */
  private static boolean isLost() {
    boolean lost = System.out.checkError();
    if (lost) {
      System.err.println(
          "redflag: cannot write to standard output: it is full or closed, so the output is"
              + " incomplete.");
    }
    return lost;
  }

  /** The command line with all its subcommands. */
  static CommandLine commandLine() {
    return commandLine("");
  }

  private static CommandLine commandLine(String name) {
    IParameterExceptionHandler wrongUse = Main::wrongUse;
    IExecutionExceptionHandler failure = Main::failure;
    return Commands.commandLine(name)
        .setParameterExceptionHandler(wrongUse)
        .setExecutionExceptionHandler(failure);
  }

  /** One sentence, and where to read more. */
  private static int wrongUse(ParameterException e, String[] arguments) {
    PrintWriter err = e.getCommandLine().getErr();
    String name = e.getCommandLine().getCommandSpec().qualifiedName();
    err.println("redflag: " + e.getMessage() + hint(e) + ". Try '" + name + " --help'.");
    return ExitStatus.WRONG_USE;
  }

  /** Suggests the option or command that is closest to an unknown one. */
  private static String hint(ParameterException e) {
    if (!(e instanceof UnmatchedArgumentException unknown) || unknown.getUnmatched().isEmpty()) {
      return "";
    }
    if (List.of("-cp", "-classpath", "-jar").contains(unknown.getUnmatched().get(0))) {
      return "; put '--' before the command to run";
    }
    List<String> names = new ArrayList<>(e.getCommandLine().getCommandSpec().optionsMap().keySet());
    names.addAll(e.getCommandLine().getSubcommands().keySet());
    return Spelling.hint(unknown.getUnmatched().get(0).split("=", 2)[0], names);
  }

  private static int failure(Exception e, CommandLine command, CommandLine.ParseResult parsed)
      throws Exception {
    Integer status = statusOf(e);
    if (status != null) {
      command.getErr().println("redflag: " + e.getMessage() + ".");
      return status;
    }
    for (Throwable cause : Throwables.chainOf(e)) {
      if (cause instanceof OutOfMemoryError memory) {
        throw memory;
      }
    }
    throw e;
  }

  /** Returns the exit status for an exception whose message is a sentence for the user. */
  private static @Nullable Integer statusOf(Exception e) {
    if (e instanceof CommandException failed) {
      return failed.status();
    } else if (e instanceof StoreException store) {
      int status = store.isDamaged() ? ExitStatus.CORRUPT : ExitStatus.NOT_ATTACHED;
      return store.isWrongUse() ? ExitStatus.WRONG_USE : status;
    }
    boolean isUsageError = e instanceof OptionException || e instanceof SuppressionException;
    return isUsageError ? ExitStatus.WRONG_USE : null;
  }
}
