package dev.redflag.analysis.run;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Result;
import org.jspecify.annotations.NullMarked;

/** The result of a run. Only {@link #CLEAN} passes. */
@NullMarked
public enum Verdict {
  /** The program was checked, and no finding fails the run. */
  CLEAN("no finding fails the run"),
  /** A finding or a failed schedule fails the run. */
  RACE("a data race was found"),
  /** An internal error may have lost a finding. */
  INCOMPLETE("a finding may have been lost"),
  /** No JVM of the run checked anything. */
  NOTHING_CHECKED("nothing was checked");

  private final String reason;

  Verdict(String reason) {
    this.reason = reason;
  }

  /** Judges a run. */
  public static Verdict of(Run run, FailurePolicy policy) {
    if (run.results().stream().anyMatch(policy::fails)) {
      return RACE;
    }
    if (has(run, Notice.Kind.INCOMPLETE)) {
      return INCOMPLETE;
    }
    return has(run, Notice.Kind.NOTHING_CHECKED) ? NOTHING_CHECKED : CLEAN;
  }

  private static boolean has(Run run, Notice.Kind kind) {
    return run.notices().stream().anyMatch(notice -> notice.kind() == kind);
  }

  /** Returns the sentences with which a report says whether a run fails. */
  public static String describe(Run run, FailurePolicy policy) {
    Verdict verdict = of(run, policy);
    if (verdict != CLEAN) {
      return "This run fails, because " + verdict.reason(run, policy) + ".";
    }
    String candidates = " Candidates fail a build only with the option failOnCandidates.";
    if (run.isScanOnly()) {
      return "No code ran, and only a run can prove a race." + candidates;
    }
    return "This run passes Redflag's check. Nothing that fails it was found in the code that ran and was checked."
        + (run.openCandidates().isEmpty() ? "" : candidates);
  }

  /** Returns the reason for this verdict, as a clause. */
  public String reason() {
    return reason;
  }

  /** Returns the reason for this verdict on a run, with the kind of the first failing finding. */
  public String reason(Run run, FailurePolicy policy) {
    Result first = run.results().stream().filter(policy::fails).findFirst().orElse(null);
    if (this != RACE || first == null) {
      return reason;
    }
    return first.match(
        finding ->
            (finding.kind() == Finding.Kind.ATOMICITY ? "an " : "a ")
                + finding.kind().noun()
                + " was found",
        failure -> "a schedule failed",
        rows -> "a race on database rows was found",
        candidate -> "the scan found a candidate");
  }
}
