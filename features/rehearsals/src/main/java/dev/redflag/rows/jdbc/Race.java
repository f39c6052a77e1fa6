package dev.redflag.rows.jdbc;

import dev.redflag.analysis.finding.RowPattern;
import dev.redflag.analysis.finding.RowRace;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One cause for which overlapping calls differ from calls in turn.
 *
 * @param newRows the rows that the overlapping calls leave in the table, without their null values
 * @param doubt why it is only suspected, as a clause; null if the database allows the execution
 * @param isBeforeCommit whether a lock of the program was released before the commit
 */
public record Race(
    String table,
    RowPattern pattern,
    String difference,
    List<RowRace.Step> steps,
    List<Map<String, String>> newRows,
    RowRace.Cause cause,
    @Nullable String doubt,
    boolean isBeforeCommit) {

  /** Returns true if no other race of its method could be more important. */
  boolean isSerious() {
    return doubt == null && !cause.isUnread();
  }
}
