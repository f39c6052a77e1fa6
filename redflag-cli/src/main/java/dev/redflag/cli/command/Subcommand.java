package dev.redflag.cli.command;

import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option {@code --help} and the layout of the help, which commands share. */
@Command(sortOptions = false, exitCodeListHeading = "%nExit status:%n")
@NullMarked
@SuppressWarnings("NullAway.Init") // picocli injects the fields
abstract class Subcommand implements Callable<Integer> {
  @Spec CommandSpec spec;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help and exit.")
  boolean help;

  /** The help of these commands is always complete. */
  @Option(names = RunHelp.HELP_ALL, preprocessor = RunHelp.ImpliesHelp.class, hidden = true)
  boolean helpAll;
}
