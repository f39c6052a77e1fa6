package dev.redflag.cli.command;

import dev.redflag.analysis.run.Run;
import dev.redflag.cli.session.FindingExplanation;
import dev.redflag.cli.session.SessionInput;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

  private static final String ADD_A_FILE =
      "to explain a finding of redflag run, add the file that its option --json has written";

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
          "Session files or JSON reports that contain the finding. The default is the report of the last build or deep run in this directory.")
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
      return explain(files);
    }
    List<Path> reports = REPORTS.stream().map(Path::of).filter(Files::isRegularFile).toList();
    if (reports.isEmpty()) {
      throw CommandException.usage("'" + id + "' is not a pattern; " + ADD_A_FILE);
    }
    try {
      return explain(reports);
    } catch (CommandException e) {
      throw new CommandException(
          e.status(), "in " + reports + ", " + e.getMessage() + "; " + ADD_A_FILE);
    }
  }

  private String explain(List<Path> sources) throws CommandException {
    Run run = new SessionInput(spec.commandLine().getErr()).read(sources);
    return FindingExplanation.of(run, id);
  }
}
