package dev.redflag.analysis.finding;

import java.util.List;

/**
 * Findings that are likely to be one mistake: the same two methods race on variables of the same
 * class, as where one lock is missing around all of them.
 */
public final class Problem {
  private Problem() {}

  /** The id of a finding's problem, the same in every run and however lines shift. */
  public static String of(Finding f) {
    return hashWithMethods(FindingNames.declaringClass(f), f);
  }

  /**
   * A hash of a finding's variable and of the methods of both accesses: unlike the finding's id it
   * stays when lines shift, and is the same for two races on one variable between the same two
   * methods.
   */
  public static String fingerprint(Finding f) {
    return hashWithMethods(f.variable(), f);
  }

  private static String hashWithMethods(String subject, Finding f) {
    List<String> names = FindingNames.raceNames(f);
    return FindingId.hash(NormalizedNames.className(subject), names.get(1), names.get(2));
  }
}
