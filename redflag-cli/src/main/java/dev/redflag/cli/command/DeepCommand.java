package dev.redflag.cli.command;

import dev.redflag.agent.options.Frontend;
import dev.redflag.cli.launch.DeepLaunch;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code redflag deep}: looks for bugs in every way that fits the tests of a command. */
@Command(
    name = "deep",
    header = "Looks for bugs in every way that fits the tests of a command.",
    description = {
      "",
      "Examples:",
      "  redflag deep -- mvn test",
      "  redflag deep --total 5m --not-repeated MailTest -- gradle test",
      "",
      "It runs the command once, and scans the classes. Then it starts JVMs like those of the tests, to repeat the safe tests with rehearsals, as twins and under many schedules. Files and local services see the repeated calls. The report is in redflag-report by default."
    },
    customSynopsis = "redflag deep [OPTIONS] -- COMMAND [ARG...]",
    sortOptions = false,
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      " 0:nothing that was found fails the run",
      " *:the command's own status, if it failed and is more than a launcher of tests",
      "66:a bug was found (see --exit-code)",
      "64:usage error",
      "69:nothing was checked",
      "70:a step broke or was interrupted"
    })
@NullMarked
final class DeepCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      arity = "1..*",
      paramLabel = "COMMAND",
      hideParamSyntax = true,
      description = "The command that runs the tests.")
  private List<String> command = new ArrayList<>();

  static CommandLine commandLine() {
    CommandLine line = new CommandLine(new DeepCommand());
    RunHelp.addOptions(line, Frontend.DEEP);
    return line.setStopAtPositional(true);
  }

  @Override
  public Integer call() throws Exception {
    return new DeepLaunch(RunCommand.given(spec), command).run();
  }
}
