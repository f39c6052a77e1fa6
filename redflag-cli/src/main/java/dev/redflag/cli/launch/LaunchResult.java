package dev.redflag.cli.launch;

import dev.redflag.agent.options.Options;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Verdict;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.report.text.Colors;
import dev.redflag.report.text.RunText;
import dev.redflag.text.Plural;
import org.jspecify.annotations.NullMarked;

/**
 * The exit status of a launch, and the text that ends its output.
 *
 * @param jvms the number of JVMs that were checked
 * @param programStatus the exit status of the command
 */
@NullMarked
record LaunchResult(Options options, Run run, Verdict verdict, int jvms, int programStatus) {
  /** Returns the program's status if it failed, and otherwise the status of the verdict. */
  int status() {
    return programFailed() ? programStatus : ExitStatus.of(verdict, options.exitCode());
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
   */
  String text(String suppressionUses) {
    RunText text = new RunText(run, options.reporting().policy());
    String findings;
    if (options.reporting().quiet()) {
      findings = Colors.forStandardError(text.blocks());
    } else {
      findings = (jvms > 1 || text.groupsFindings() || hasTests(text)) ? text.list() : "";
    }
    String reason =
        (programFailed() || status() == 0)
            ? ""
            : "; exit status "
                + status()
                + " because "
                + verdict.reason(run, options.reporting().policy());
    return findings
        + suppressionUses
        + text.remarks()
        + text.summary(Plural.of(jvms, "JVM"))
        + reason
        + "\n";
  }

  /** A build's own output follows the findings, so they are listed again at the end. */
  private static boolean hasTests(RunText text) {
    return text.shown().stream().anyMatch(group -> !group.lead().context().tests().isEmpty());
  }
}
