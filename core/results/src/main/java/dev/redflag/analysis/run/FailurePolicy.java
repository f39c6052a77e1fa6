package dev.redflag.analysis.run;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.rows.RowRace;
import org.jspecify.annotations.NullMarked;

/**
 * Which findings fail a run. A suppressed or baselined finding never does.
 *
 * @param dependencies whether races inside dependencies fail the run
 * @param testCode whether races that lie wholly in test code fail the run
 * @param doubtful whether findings fail the run that may be ordered by something that Redflag does
 *     not model exactly
 */
@NullMarked
public record FailurePolicy(boolean dependencies, boolean testCode, boolean doubtful) {
  /** The default of the command and the agent. */
  public static final FailurePolicy ALL = new FailurePolicy(true, true, false);

  /** The default of the build plugins. */
  public static final FailurePolicy PROJECT = new FailurePolicy(false, true, false);

  /** Returns true if the finding fails a run. */
  public boolean fails(Finding finding) {
    boolean awaitsConfirmation =
        finding.context().evidence() != null
            && finding.confidence() == Finding.Confidence.SUSPECTED;
    return shows(finding) && !awaitsConfirmation && (doubtful || finding.context().doubt() == null);
  }

  /** Returns true if the race on rows fails a run. */
  public boolean fails(RowRace race) {
    return !race.suppressed() && (doubtful || race.isProved());
  }

  /** Returns true if the console shows the finding in full. */
  public boolean shows(Finding finding) {
    return !finding.suppressed()
        && (dependencies || finding.context().origin() == Origin.PROJECT)
        && (testCode || !finding.context().inTestCode());
  }
}
