package dev.redflag.rows.jdbc;

import java.sql.SQLException;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/** What an open transaction has locked, as far as its statements show. */
final class HeldLocks {
  /** SQLite has one lock for all writers. */
  private static final String WHOLE_DATABASE = "*";

  private final LentDatabase database;

  /** The tables into which it has inserted rows, without locking any other row. */
  private final Set<Table> inserted = new HashSet<>();

  /** The {@linkplain #conditionOf conditions} of its other statements. */
  final Set<String> conditions = new HashSet<>();

  private volatile boolean isEmpty = true;
  private boolean hasOnlyNewRows = true;

  HeldLocks(LentDatabase database) {
    this.database = database;
  }

  /** Returns a value that is equal for two statements of which one would wait for the other. */
  static String conditionOf(LentDatabase database, SqlCommand command) {
    return database.dialect == Dialect.SQLITE ? WHOLE_DATABASE : command.condition();
  }

  void add(SqlCommand command, Reach reach) {
    Sql sql = command.sql();
    isEmpty = false;
    if (sql.kind() == Sql.Kind.INSERT && database.dialect.hasIndependentReaders()) {
      inserted.add(Table.of(database, sql.table()));
      hasOnlyNewRows &=
          sql.sourceQuery().isEmpty() && reach.function().isEmpty() && !reach.firesTrigger();
    } else {
      addWait(conditionOf(database, command));
    }
  }

  /** Adds a lock for which each statement with an equal condition waits. */
  void addWait(String condition) {
    conditions.add(condition);
    addUnknown();
  }

  /** Adds something that the other call must not come between. */
  void addUnknown() {
    isEmpty = false;
    hasOnlyNewRows = false;
  }

  boolean isEmpty() {
    return isEmpty;
  }

  boolean hasOnlyNewRows() {
    return hasOnlyNewRows;
  }

  /**
   * Returns true if a statement on another connection would neither see these rows, nor wait for
   * these locks.
   */
  boolean isInvisibleTo(Sql sql, Reach reach, Loan loan) throws SQLException {
    boolean onlyInserts =
        sql.kind() == Sql.Kind.INSERT
            && sql.sourceQuery().isEmpty()
            && reach.function().isEmpty()
            && !reach.firesTrigger();
    if (!hasOnlyNewRows || onlyInserts) {
      return hasOnlyNewRows;
    }
    // A new row has a shared lock on its parent. Only on InnoDB does a plain update wait for that.
    boolean waitsForChild =
        reach.locks()
            && (database.dialect.isInnoDb()
                || sql.kind() != Sql.Kind.UPDATE
                || reach.firesTrigger());
    for (Table table : inserted) {
      if (reach.mentions(table)) {
        return false;
      } else if (waitsForChild) {
        Set<String> parents = loan.inspect(database, () -> database.tables.parentsOf(table));
        // A delete may cascade to the parent.
        if (sql.kind() == Sql.Kind.DELETE
            ? !parents.isEmpty()
            : !Collections.disjoint(parents, reach.names())) {
          return false;
        }
      }
    }
    return true;
  }
}
