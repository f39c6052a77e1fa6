package dev.redflag.cli.command;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.suppress.Baseline;
import dev.redflag.cli.launch.OutputFiles;
import dev.redflag.cli.session.SessionInput;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.report.file.OutputKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code redflag baseline}: notes the races that are known, so that new ones stand out. */
@Command(
    name = "baseline",
    header = "Writes a baseline, so that only new races fail later runs.",
    description = {
      "Pass the file to --baseline of redflag run or redflag report. It covers every race on the same variables and objects, and inside the same dependencies.",
      ""
    },
    exitCodeList = {
      " 0:the baseline was written",
      "64:usage error",
      "65:a file is damaged; the baseline has its readable part"
    })
final class BaselineCommand extends Subcommand {

  @Parameters(index = "0", paramLabel = "OUT", description = "The baseline to write.")
  private Path out;

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "FILE",
      description = "Session files or JSON reports.")
  private List<Path> files;

  @Override
  public Integer call() throws CommandException {
    OutputFiles.checkKind(out, OutputKind.BASELINE);
    SessionInput input = new SessionInput(spec.commandLine().getErr());
    Run run = input.read(files);
    try {
      Files.createDirectories(out.toAbsolutePath().getParent());
      Files.writeString(
          out, Baseline.of(run.results().stream().filter(BaselineCommand::needsBaseline).toList()));
    } catch (IOException e) {
      throw CommandException.usage("cannot write the baseline '" + out + "'; check its path");
    }
    input.failIfDamaged();
    return ExitStatus.FINE;
  }

  /** A line for a suppressed result would go on hiding it after the suppression has expired. */
  private static boolean needsBaseline(Result result) {
    return result.suppression() == null || result.suppression().equals(Finding.BASELINE);
  }
}
