package dev.redflag.cli.command;

import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.ReportingOptions;
import dev.redflag.analysis.suppress.SuppressionException;
import dev.redflag.cli.session.SessionReport;
import dev.redflag.cli.session.SessionReport.Outputs;
import dev.redflag.cli.status.CommandException;
import dev.redflag.report.source.SourceRoots;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code redflag report}: what session files hold, in other forms. */
@Command(
    name = "report",
    header = "Prints or converts the findings of session and JSON files.",
    description = {
      "All files are merged into one report. It is printed as text unless you ask for another format.",
      ""
    },
    exitCodeList = {
      " 0:the report was written (see --exit-code)",
      "64:usage error",
      "65:a file is damaged; the report has its readable part"
    })
final class ReportCommand extends Subcommand {

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "Write an HTML report (index.html), SARIF, JSON and JUnit XML to this directory.")
  private Path folder;

  @Option(names = "--json", paramLabel = "FILE", description = "Write JSON to this file.")
  private Path json;

  @Option(names = "--sarif", paramLabel = "FILE", description = "Write SARIF 2.1.0 to this file.")
  private Path sarif;

  @Option(names = "--junit", paramLabel = "FILE", description = "Write JUnit XML to this file.")
  private Path junit;

  @Option(
      names = "--source-root",
      paramLabel = "DIR",
      description = {
        "Directory with the program's sources, or its repository, for source lines and paths in the report. May be repeated."
      })
  private List<Path> sourceRoots = new ArrayList<>();

  @Option(
      names = "--verbose",
      description = "Print every finding with its full stack traces, instead of one per variable.")
  private boolean verbose;

  @Mixin private SuppressionOptions suppressions;

  @Option(
      names = "--fail-on",
      paramLabel = "all|project|main",
      defaultValue = "all",
      description = {
        "Which findings count for --exit-code and are printed in full.",
        "Default: ${DEFAULT-VALUE}"
      })
  private String failOn;

  @Option(
      names = "--fail-on-suspected",
      description = "Also count findings that are only suspected.")
  private boolean failOnSuspected;

  @Option(
      names = "--exit-code",
      paramLabel = "N",
      description = {
        "Exit status if a finding fails the run. With a status other than 0, a run that was not checked ends with 69 or 70.",
        "Default: ${DEFAULT-VALUE}"
      },
      defaultValue = "0")
  private int exitCode;

  @Parameters(
      arity = "1..*",
      paramLabel = "SESSION",
      description = "Session files or JSON reports.")
  private List<Path> sessions;

  @Override
  public Integer call() throws CommandException, OptionException, SuppressionException {
    for (Path root : sourceRoots) {
      if (!Files.isDirectory(root)) {
        throw CommandException.usage(
            "the source root '" + root + "' is not a directory; check its path");
      }
    }
    return new SessionReport(
            sessions,
            new Outputs(folder, json, sarif, junit, SourceRoots.orCurrentProject(sourceRoots)),
            suppressions.sources(),
            exitCode)
        .failingOn(ReportingOptions.policy(failOn, failOnSuspected))
        .verbose(verbose)
        .run(spec.commandLine().getOut(), spec.commandLine().getErr());
  }
}
