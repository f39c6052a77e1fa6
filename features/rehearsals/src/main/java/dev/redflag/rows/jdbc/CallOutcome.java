package dev.redflag.rows.jdbc;

/**
 * How a rehearsed call has ended.
 *
 * @param text a predicate such as "returns false"; equal for outcomes that a caller treats alike
 */
public record CallOutcome(boolean succeeded, String text) {
  static final CallOutcome UNFINISHED = new CallOutcome(false, "does not end");

  /** Returns the outcome of a call that has thrown. */
  public static CallOutcome of(Throwable thrown) {
    return new CallOutcome(false, "throws " + thrown.getClass().getSimpleName());
  }
}
