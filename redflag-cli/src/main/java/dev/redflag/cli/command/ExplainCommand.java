package dev.redflag.cli.command;

import dev.redflag.analysis.run.Run;
import dev.redflag.cli.launch.RecentReports;
import dev.redflag.cli.session.FindingExplanation;
import dev.redflag.cli.session.SessionInput;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code redflag explain}: what a finding or a class of findings means. */
@Command(
    name = "explain",
    header = "Explains a finding or a race pattern.",
    description = {
      "Shows why nothing ordered the two accesses, which pattern the race has, and how to fix it.",
      ""
    },
    exitCodeList = {" 0:the explanation was printed", "64:usage error, or no such finding"})
final class ExplainCommand extends Subcommand {
  /** The reports that deep, Maven and Gradle write by default. */
  private static final List<String> REPORTS =
      List.of(
          "redflag-report/redflag.json",
          "target/redflag/redflag.json",
          "build/reports/redflag/redflag.json");

  @Parameters(
      index = "0",
      paramLabel = "ID",
      description = "A finding's id, its start or its end, or a pattern such as lost-update.")
  private String id;

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "FILE",
      description =
          "Session files or JSON reports that contain the finding. By default, the results of recent commands and of the last build in this directory.")
  private List<Path> files = new ArrayList<>();

  @Override
  public Integer call() throws CommandException {
    PrintWriter out = spec.commandLine().getOut();
    out.print(text());
    out.flush();
    return ExitStatus.FINE;
  }

  private String text() throws CommandException {
    String ofClass = FindingExplanation.ofClass(id);
    if (ofClass != null) {
      return ofClass;
    }
    if (!files.isEmpty()) {
      return FindingExplanation.of(read(files), id);
    }
    for (Path report : latestReports()) {
      Run run;
      try {
        run = read(List.of(report));
      } catch (CommandException e) {
        continue; // Another command has just deleted it, or it is damaged.
      }
      if (FindingExplanation.knows(run, id)) {
        return FindingExplanation.of(run, id);
      }
    }
    throw CommandException.usage(
        "'"
            + id
            + "' is not a pattern, and no recent report has such an id; add a session file or a"
            + " JSON report that contains it");
  }

  /** Returns the reports of recent commands and of the builds in this directory, newest first. */
  private static List<Path> latestReports() {
    Map<Path, Long> times = new LinkedHashMap<>();
    Stream.concat(RecentReports.ofUser().newestFirst().stream(), REPORTS.stream().map(Path::of))
        .filter(Files::isRegularFile)
        .forEach(report -> times.put(report, report.toFile().lastModified()));
    return times.entrySet().stream()
        .sorted(Map.Entry.<Path, Long>comparingByValue().reversed())
        .map(Map.Entry::getKey)
        .toList();
  }

  private Run read(List<Path> sources) throws CommandException {
    return new SessionInput(spec.commandLine().getErr()).read(sources);
  }
}
