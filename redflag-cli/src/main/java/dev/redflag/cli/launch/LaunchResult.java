package dev.redflag.cli.launch;

import dev.redflag.agent.options.Options;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Verdict;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.report.text.Colors;
import dev.redflag.report.text.FailureText;
import dev.redflag.report.text.RunText;
import dev.redflag.text.Plural;
import dev.redflag.text.ShellWords;
import org.jspecify.annotations.NullMarked;

/**
 * The exit status of a launch, and the text that ends its output.
 *
 * @param jvms the number of JVMs that were checked
 * @param programStatus the exit status of the command
 * @param isWritten whether all requested reports were written
 */
@NullMarked
record LaunchResult(
    Options options, Run run, Verdict verdict, int jvms, int programStatus, boolean isWritten) {
  static final String UNWRITTEN = "a report could not be written";

  /** Returns the program's status if it failed, and otherwise the status of the verdict. */
  int status() {
    if (programFailed()) {
      return programStatus;
    }
    return failsOnlyForReport() ? ExitStatus.WRONG_USE : ExitStatus.of(verdict, options.exitCode());
  }

  private boolean failsOnlyForReport() {
    return !isWritten && ExitStatus.of(verdict, options.exitCode()) == ExitStatus.FINE;
  }

  private boolean programFailed() {
    boolean halted =
        options.haltOnRace() && verdict == Verdict.RACE && programStatus == Options.RACE_FOUND;
    boolean failedBySchedule = !run.openFailures().isEmpty(); // A failed test fails its build.
    return programStatus != 0 && !halted && !failedBySchedule;
  }

  /**
   * Returns the closing text. Its last line is the summary, with the reason for the exit status.
   *
   * @param suppressionUses lines about suppressions
   * @param replay the command that replays a failed schedule
   */
  String text(String suppressionUses, ReplayCommand replay) {
    RunText text = new RunText(run, options.reporting().policy());
    String findings = options.reporting().quiet() ? Colors.forStandardError(text.blocks()) : "";
    String reason =
        (programFailed() || status() == 0)
            ? ""
            : "; exit status "
                + status()
                + " because "
                + (failsOnlyForReport()
                    ? UNWRITTEN
                    : verdict.reason(run, options.reporting().policy()));
    return findings
        + (needsSummary(text) ? summary(text) : "")
        + suppressionUses
        + FailureText.ofRun(run, replay::of)
        + text.otherRemarks()
        + text.summary(Plural.of(jvms, "JVM"))
        + reason
        + "\n";
  }

  /** A program's only finding needs no summary, because it has been printed in full. */
  private boolean needsSummary(RunText text) {
    return jvms > 1
        || text.shown().size() > 1
        || text.groupsFindings()
        || hasTests(text)
        || !run.openRowRaces().isEmpty();
  }

  private String summary(RunText text) {
    String json = options.json();
    boolean written = json != null && !json.contains("%p");
    return text.brief()
        + text.nextSteps(
            (written ? "" : "run again with --json races.json\n")
                + "redflag baseline known.txt "
                + (written ? ShellWords.quote(String.valueOf(json)) : "races.json")
                + "\nfrom then on, run with --baseline known.txt");
  }

  private static boolean hasTests(RunText text) {
    return text.shown().stream().anyMatch(group -> !group.lead().context().tests().isEmpty());
  }
}
