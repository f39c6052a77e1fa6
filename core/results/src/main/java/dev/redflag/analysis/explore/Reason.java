package dev.redflag.analysis.explore;

import dev.redflag.text.Keyed;

/**
 * Why a test was not explored, or why its search ended early.
 *
 * @param cause what decisions rest on
 * @param text a clause for the reader
 */
public record Reason(Cause cause, String text) {
  /** The causes that some decision distinguishes. */
  public enum Cause implements Keyed {
    /** The option {@code total} has prevented or ended the search. */
    OUT_OF_TIME,
    NO_SECOND_THREAD,
    /** An option or an annotation leaves the test out. */
    EXCLUDED,
    /** No schedule ended within the time limit of the search. */
    NONE_ENDED_IN_TIME,
    /** All schedules were given up, and more time would not help. */
    NONE_ENDED,
    /** Only the test JVM can set the test up. */
    FAILED_IN_WORKER,
    WORKER_DIED,
    OTHER
  }

  public static final Reason OUT_OF_TIME =
      new Reason(Cause.OUT_OF_TIME, "the total time was used up");
  public static final Reason NO_SECOND_THREAD =
      new Reason(Cause.NO_SECOND_THREAD, "it uses no second thread");
  public static final Reason EXCLUDED =
      new Reason(Cause.EXCLUDED, "it is excluded from exploration");
  public static final Reason NONE_ENDED_IN_TIME =
      new Reason(Cause.NONE_ENDED_IN_TIME, "no schedule ended within its limits");

  /** Returns a reason on which no decision rests. */
  public static Reason of(String text) {
    return new Reason(Cause.OTHER, text);
  }

  /** Returns the reason for a subject all of whose schedules were given up. */
  public static Reason noneEnded(Reason why) {
    return new Reason(Cause.NONE_ENDED, NONE_ENDED_IN_TIME.text + ", because " + why.text);
  }

  /** Returns true if more time may help a test that was not explored. */
  public boolean needsMoreTime() {
    return cause == Cause.OUT_OF_TIME || cause == Cause.NONE_ENDED_IN_TIME;
  }

  @Override
  public String toString() {
    return text;
  }
}
