package dev.redflag.rows.jdbc;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the statements of an execution show about whether two connections would act alike. */
final class RowEvidence {
  /** By statement, how often it has found no row to write, and how often it has failed. */
  private final Map<String, Integer> misses = new HashMap<>();

  private final Map<String, Integer> failures = new HashMap<>();
  private boolean wasRefused;
  private @Nullable String doubt;
  private @Nullable String gap;

  /** Whether an update or a delete has not shown if it found a row. */
  boolean lacksCount;

  /** Notes a statement that has succeeded. */
  void addResult(Sql sql, Reach reach, long count, Dialect dialect) {
    if (sql.writes() && count == 0) {
      misses.merge(sql.shape(), 1, Integer::sum);
    }
    lacksCount |= sql.writes() && sql.kind() != Sql.Kind.INSERT && count < 0;
    if (reach.locksSession()) {
      addDoubt("it takes a lock of the database session, which both rehearsed calls share");
    } else if (!reach.function().isEmpty()) {
      addDoubt("it calls the function " + reach.function() + ", which may keep a second call out");
    }
    if (reach.writesInFunction()) {
      addGap("the function " + reach.function() + " writes tables that are not compared");
    } else if (sql.writesJoin()) {
      addGap("one of its statements may write several tables");
    } else if (!dialect.keepsLocks() && checksOwnTable(sql)) {
      addGap("it checks a table and inserts into it in one statement");
    }
  }

  private static boolean checksOwnTable(Sql sql) {
    return sql.kind() == Sql.Kind.INSERT
        && Catalog.wordsOf(sql.sourceQuery()).containsAll(Catalog.wordsOf(sql.table()));
  }

  void addFailure(Sql sql) {
    failures.merge(sql.shape(), 1, Integer::sum);
  }

  /** Notes that the database would have made a call fail or wait. */
  void refuse() {
    wasRefused = true;
  }

  boolean wasRefused() {
    return wasRefused;
  }

  /** Notes why a race can only be suspected, as a clause. The first reason is kept. */
  void addDoubt(String reason) {
    doubt = doubt == null ? reason : doubt;
  }

  @Nullable String doubt() {
    return doubt;
  }

  /** Notes why a race may be missed, as a clause. The first reason is kept. */
  void addGap(String reason) {
    gap = gap == null ? reason : gap;
  }

  @Nullable String gap() {
    return gap;
  }

  /** Returns true if a version check or another condition has stopped a write only here. */
  boolean missesMoreThan(RowEvidence other) {
    return exceeds(misses, other.misses);
  }

  /** Returns true if the database has refused a statement only here. */
  boolean failsMoreThan(RowEvidence other) {
    return exceeds(failures, other.failures);
  }

  private static boolean exceeds(Map<String, Integer> counts, Map<String, Integer> others) {
    return counts.entrySet().stream()
        .anyMatch(count -> count.getValue() > others.getOrDefault(count.getKey(), 0));
  }
}
