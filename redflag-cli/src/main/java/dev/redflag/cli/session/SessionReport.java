package dev.redflag.cli.session;

import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Verdict;
import dev.redflag.analysis.suppress.SuppressionException;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.cli.launch.OutputFiles;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.report.file.OutputKind;
import dev.redflag.report.folder.ReportFolder;
import dev.redflag.report.json.JsonReport;
import dev.redflag.report.junit.JunitReport;
import dev.redflag.report.sarif.SarifReport;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.Colors;
import dev.redflag.report.text.RunText;
import dev.redflag.report.text.ScanText;
import dev.redflag.report.text.UseReport;
import dev.redflag.report.text.WellFormedWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reports what sessions hold, in the forms that are asked for; as text where none is. */
public final class SessionReport {
  /**
   * Where to report to; null for nowhere.
   *
   * @param folder takes all forms
   * @param json takes JSON
   * @param sarif takes SARIF
   * @param junit takes JUnit XML
   * @param sources where the program's source files are looked for
   */
  public record Outputs(Path folder, Path json, Path sarif, Path junit, SourceRoots sources) {
    private boolean isNone() {
      return folder == null && json == null && sarif == null && junit == null;
    }
  }

  private interface Form {
    void write(Run run, Writer out) throws IOException;
  }

  private final List<Path> sessions;
  private final Outputs outputs;
  private final Suppressions.Sources suppressions;
  private final int exitCode;
  private String origin;
  private boolean verbose;
  private FailurePolicy policy = FailurePolicy.ALL;

  /**
   * @param sessions the files to read
   * @param suppressions where the races that are known stand
   * @param exitCode the status where a finding is open
   */
  public SessionReport(
      List<Path> sessions, Outputs outputs, Suppressions.Sources suppressions, int exitCode) {
    this.sessions = sessions;
    this.outputs = outputs;
    this.suppressions = suppressions;
    this.exitCode = exitCode;
    origin = sessions.size() == 1 ? "1 session" : sessions.size() + " sessions";
  }

  /** The same, but the summary tells that the findings come from there. */
  public SessionReport of(String there) {
    origin = there;
    return this;
  }

  /** Sets which findings fail the run. */
  public SessionReport failingOn(FailurePolicy chosen) {
    policy = chosen;
    return this;
  }

  /** Sets whether the text shows every finding, instead of one per variable. */
  public SessionReport verbose(boolean chosen) {
    verbose = chosen;
    return this;
  }

  /** Reports; returns the exit status. */
  public int run(PrintWriter out, PrintWriter err) throws CommandException, SuppressionException {
    ExitStatus.check(exitCode);
    OutputFiles.checkReport(outputs.folder());
    OutputFiles.checkKind(outputs.json(), OutputKind.JSON);
    OutputFiles.checkKind(outputs.sarif(), OutputKind.SARIF);
    OutputFiles.checkKind(outputs.junit(), OutputKind.JUNIT);
    SessionInput input = new SessionInput(err);
    Suppressions known = Suppressions.read(suppressions);
    Run run = known.applyTo(input.read(sessions));
    input.progress().tell("writing %,d findings", run.findings().size());
    write(run);
    RunText text = new RunText(run, policy);
    if (outputs.isNone()) {
      out.print(Colors.forStandardOutput(verbose ? text.everyFinding() : text.blocks()));
      out.print(ScanText.of(run.scan(), verbose));
    }
    out.print(UseReport.text(known.uses(run), true));
    out.print(text.ending(origin));
    out.flush();
    input.failIfDamaged();
    return exitCode == 0 ? ExitStatus.FINE : ExitStatus.of(Verdict.of(run, policy), exitCode);
  }

  private void write(Run run) throws CommandException {
    if (outputs.folder() != null) {
      try {
        ReportFolder.write(run, policy, outputs.sources(), outputs.folder());
      } catch (IOException e) {
        throw cannotWrite(outputs.folder());
      }
    }
    if (outputs.json() != null) {
      try {
        JsonReport.write(run, outputs.json());
      } catch (IOException e) {
        throw cannotWrite(outputs.json());
      }
    }
    write(run, outputs.sarif(), (r, to) -> SarifReport.write(r, outputs.sources(), to));
    write(run, outputs.junit(), (r, to) -> JunitReport.write(r, policy, to));
  }

  private static void write(Run run, Path file, Form form) throws CommandException {
    if (file == null) {
      return;
    }
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      try (Writer out = WellFormedWriter.open(file)) {
        form.write(run, out);
      }
    } catch (IOException e) {
      throw cannotWrite(file);
    }
  }

  private static CommandException cannotWrite(Path file) {
    return CommandException.usage("cannot write the report to '" + file + "'; check its path");
  }
}
