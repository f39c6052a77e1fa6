package dev.redflag.analysis.run;

import dev.redflag.analysis.finding.Result;
import org.jspecify.annotations.NullMarked;

/**
 * Which results fail a run. A suppressed or baselined result never does.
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

  /** Returns true if the result fails a run. */
  public boolean fails(Result result) {
    return shows(result)
        && (result.weight() == Result.Weight.FAILS
            || (doubtful && result.weight() == Result.Weight.DOUBTFUL));
  }

  /** Returns true if the console shows the result in full. */
  public boolean shows(Result result) {
    return !result.suppressed()
        && (dependencies || !result.isInDependency())
        && (testCode || !result.isInTestCode());
  }
}
