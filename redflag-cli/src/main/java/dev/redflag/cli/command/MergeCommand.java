package dev.redflag.cli.command;

import dev.redflag.analysis.run.Run;
import dev.redflag.cli.launch.OutputFiles;
import dev.redflag.cli.session.SessionInput;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.report.binary.SessionWriter;
import dev.redflag.runtime.format.ContainerFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code redflag merge}: one session file of many. */
@Command(
    name = "merge",
    header = "Merges session files into one.",
    description = {
      "A race that occurs in several files becomes one finding, and its counts are added.",
      ""
    },
    exitCodeList = {
      " 0:all files were merged; of a killed JVM's file, the complete records",
      "64:usage error",
      "65:a file is damaged; its readable part was merged"
    })
final class MergeCommand extends Subcommand {

  @Parameters(index = "0", paramLabel = "OUT", description = "The session file to write.")
  private Path out;

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "SESSION",
      description = "Session files or JSON reports.")
  private List<Path> sessions;

  @Override
  public Integer call() throws CommandException {
    OutputFiles.check(out.toString(), ContainerFormat.SESSION);
    SessionInput input = new SessionInput(spec.commandLine().getErr());
    Run run = input.read(sessions);
    try {
      SessionWriter.write(run, out);
    } catch (IOException e) {
      throw CommandException.usage("cannot write the session '" + out + "'; check its path");
    }
    input.failIfDamaged();
    return ExitStatus.FINE;
  }
}
