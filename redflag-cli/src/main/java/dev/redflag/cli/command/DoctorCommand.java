package dev.redflag.cli.command;

import dev.redflag.cli.launch.Diagnosis;
import dev.redflag.cli.launch.ProgramEnvironment;
import dev.redflag.cli.status.CommandException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code redflag doctor}: whether Redflag works here, and what to do where it does not. */
@Command(
    name = "doctor",
    header = "Checks the installation, and diagnoses a command.",
    description = {
      "Checks the agent, the installed JVMs and the environment. If you give a command, runs it and shows which JVMs and classes were checked, which were not and why, and which checks cost the most.",
      ""
    },
    customSynopsis = "redflag doctor [-- COMMAND [ARG...]]",
    exitCodeList = {
      " 0:every JVM loaded the agent",
      "64:usage error",
      "69:a JVM did not load the agent, or the command started no JVM"
    })
final class DoctorCommand extends Subcommand {

  @Parameters(
      arity = "0..*",
      paramLabel = "COMMAND",
      hideParamSyntax = true,
      description = "The command to run, and its arguments.")
  private List<String> command = new ArrayList<>();

  @Override
  public Integer call() throws CommandException, IOException, InterruptedException {
    Diagnosis diagnosis = new Diagnosis(ProgramEnvironment.get(), spec.commandLine().getOut());
    int status = diagnosis.machine();
    return command.isEmpty() ? status : Math.max(status, diagnosis.command(command));
  }
}
