package dev.redflag.analysis.finding;

import dev.redflag.text.Keyed;
import org.jspecify.annotations.NullMarked;

/** How two overlapping calls differ from two calls in turn. */
@NullMarked
public enum RowPattern implements Keyed {
  EXTRA_ROW(
      "both calls check the data before either has inserted its row",
      "add a unique constraint and handle its violation. If the rule is a limit, first lock the"
          + " parent row with SELECT ... FOR UPDATE or a pessimistic lock, inside the transaction"),
  LOST_UPDATE(
      "both calls read the old value, so one overwrites the result of the other",
      "let the database compute the value, as in SET n = n + 1, or add a version column, or read"
          + " the row with SELECT ... FOR UPDATE or a pessimistic lock, inside the transaction"),
  REPEATED_UPDATE(
      "both calls pass a check that only the first should pass",
      "repeat the check in the WHERE clause of the update and test its row count, or read the row"
          + " with SELECT ... FOR UPDATE or a pessimistic lock, inside the transaction"),
  DUPLICATE_VALUE(
      "both calls derive the value of a new row from the same old data",
      "take the value from a sequence, or add a unique constraint and retry, or first lock the"
          + " parent row with SELECT ... FOR UPDATE or a pessimistic lock, inside the transaction"),
  BOTH_SUCCEED(
      "both calls succeed, although the second one is refused if they run in turn",
      "if only one caller may succeed, repeat the check in the WHERE clause of the update and test"
          + " its row count, or add a version column");

  private final String sentence;
  private final String fix;

  RowPattern(String sentence, String fix) {
    this.sentence = sentence;
    this.fix = fix;
  }

  /** Returns what goes wrong, as a clause. */
  public String sentence() {
    return sentence;
  }

  /** Returns the repair, as a clause. */
  public String fix() {
    return fix;
  }
}
