package dev.redflag.cli.command;

import dev.redflag.analysis.suppress.SuppressionException;
import dev.redflag.cli.launch.RunningJvm;
import dev.redflag.cli.session.SessionReport;
import dev.redflag.cli.session.SessionReport.Outputs;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.report.source.SourceRoots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code redflag dump}: what a JVM that runs has found so far. */
@Command(
    name = "dump",
    header = "Reports what a running JVM has found so far.",
    description = {
      "The JVM keeps running. It must run with Redflag and belong to the same user. JDK 21"
          + " and newer print"
          + " a warning on the program's standard error that an agent was loaded"
          + " dynamically, unless"
          + " it was started with -XX:+EnableDynamicAgentLoading.",
      ""
    },
    exitCodeList = {
      " 0:the findings were reported",
      "64:usage error, or no such process",
      "69:cannot attach to the process, or it runs without Redflag"
    })
final class DumpCommand extends Subcommand {

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Write JSON to this file instead of text.")
  private Path json;

  @Mixin private SuppressionOptions suppressions;

  @Parameters(index = "0", paramLabel = "PID", description = "The JVM's process id.")
  private long pid;

  @Override
  public Integer call() throws CommandException, SuppressionException {
    try {
      Path folder = Files.createTempDirectory("redflag-");
      Path file = folder.resolve("findings.json");
      try {
        new RunningJvm(pid).dump(file.toAbsolutePath());
        return new SessionReport(
                List.of(file),
                new Outputs(null, json, null, null, SourceRoots.of(List.of())),
                suppressions.sources(),
                ExitStatus.FINE)
            .of("JVM " + pid)
            .run(spec.commandLine().getOut(), spec.commandLine().getErr());
      } finally {
        Files.deleteIfExists(file);
        Files.deleteIfExists(folder);
      }
    } catch (IOException e) {
      throw CommandException.ofTemporaryFolder(e);
    }
  }
}
