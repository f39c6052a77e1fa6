package dev.redflag.deep;

import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.run.Run;
import java.util.function.Predicate;

/** Makes each finding's effect on the exit status agree with its label in the answer. */
final class Suspicions {
  private Suspicions() {}

  /**
   * Returns a run in which nothing fails the build unless it is proved or predicted.
   *
   * @param isRegression whether a change has removed the protection that ruled a finding out
   */
  static Run applyTo(Run run, Predicate<Finding> isRegression) {
    return run.withFindings(
        run.findings().stream().map(each -> isRegression.test(each) ? each : judge(each)).toList());
  }

  private static Finding judge(Finding finding) {
    if (finding.weight() == Result.Weight.NEVER_FAILS) {
      return finding;
    } else if (finding.confidence() == Finding.Confidence.POSSIBLE) {
      return neverFailing(
          finding, "No run has shown the harm of this " + finding.kind().noun() + ".");
    }
    return (finding.confidence() == Finding.Confidence.SUSPECTED
            && finding.context().doubt() == null)
        ? finding.suspected("The accesses share no lock, but something else may order them.")
        : finding;
  }

  /** Returns a finding that is real only if threads may share an instance of a class. */
  static Finding ofGuess(Finding finding, String className) {
    return neverFailing(
        finding,
        ("Redflag shared one instance of %s between two threads, because it holds a concurrent collection or the change edits it."
                + " If it is meant to be shared, annotate it with @ThreadSafe or set the option threadSafe=%s, %s.")
            .formatted(
                className,
                className,
                finding.kind().isRace()
                    ? "and this becomes a proved race"
                    : "and twins report this too"));
  }

  /** Returns a failure that may be due to what earlier schedules have left in its JVM. */
  static Failure ofSearchInPlace(Failure failure) {
    return failure.suspected()
        ? failure
        : failure.asSuspected(
            "No new JVM has confirmed this failure, because a worker could not set up these tests.");
  }

  /** A suspected finding with evidence awaits its confirmation, even with fail-on-suspected. */
  private static Finding neverFailing(Finding finding, String doubt) {
    Evidence evidence = Evidence.of(finding);
    Evidence kept =
        evidence.equals(Evidence.NONE)
            ? evidence.withOutcome("Nothing declares that threads share this object.", null)
            : evidence;
    return finding.withContext(finding.context().withEvidence(kept)).suspected(doubt);
  }
}
