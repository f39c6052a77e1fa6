package dev.redflag.analysis.run;

import java.util.List;

/**
 * What a run looked at, and what it could not.
 *
 * @param classes number of classes outside the JDK that were woven
 * @param untouched classes that passed through unwoven
 * @param unmodelled JDK methods that may order threads and for which there is no rule
 * @param dropped events that were lost where a bound was reached
 * @param fast what fast mode left unchecked; null if every JVM ran in precise mode
 * @param sharing what several threads used; null if the run did not end, or an older release made
 *     it
 */
public record Coverage(
    int classes,
    List<Untouched> untouched,
    List<Unmodelled> unmodelled,
    long dropped,
    FastCoverage fast,
    Sharing sharing) {

  /** The coverage of a run in precise mode. */
  public Coverage(
      int classes, List<Untouched> untouched, List<Unmodelled> unmodelled, long dropped) {
    this(classes, untouched, unmodelled, dropped, null, null);
  }

  /** Returns this coverage for a run in fast mode. */
  public Coverage withFast(FastCoverage retired) {
    return new Coverage(classes, untouched, unmodelled, dropped, retired, sharing);
  }

  /** Returns this coverage with what several threads used. */
  public Coverage withSharing(Sharing shared) {
    return new Coverage(classes, untouched, unmodelled, dropped, fast, shared);
  }

  /** Nothing looked at, nothing lost. */
  public static final Coverage NONE = new Coverage(0, List.of(), List.of(), 0);

  /** A class that was not woven, and why. */
  public record Untouched(String className, String reason) {}

  /** A method without a rule, where it was called (empty where that is not known), how often. */
  public record Unmodelled(String method, String site, long calls) {}

  public Coverage {
    untouched = List.copyOf(untouched);
    unmodelled = List.copyOf(unmodelled);
  }
}
