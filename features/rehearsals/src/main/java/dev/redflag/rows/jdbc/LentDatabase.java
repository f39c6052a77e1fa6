package dev.redflag.rows.jdbc;

import dev.redflag.twins.shared.Hidden;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The one real connection on which a rehearsal uses a database. It never commits. Its monitor
 * guards each use of that connection.
 */
final class LentDatabase {
  /** How the connection was obtained, which decides what happens to it afterwards. */
  enum Origin {
    /** The rehearsal has opened it, and closes it. */
    OPENED,
    /** The program keeps it, and has no open transaction. */
    IDLE,
    /** The program keeps it, perhaps in a transaction with the test's data. */
    BORROWED
  }

  /** MySQL's warning that a rollback has left changes in a table without transactions. */
  private static final String INCOMPLETE_ROLLBACK = "1196";

  final Connection connection;
  final Dialect dialect;
  final Quoting quoting;
  final String address;
  final WrittenTables tables;
  private final Origin origin;
  private final boolean hadAutoCommit;

  /** Whether all work of the real transaction is the rehearsal's. */
  private final boolean ownsTransaction;

  private final Savepoints savepoints;
  private final Set<Statement> statements = Collections.newSetFromMap(new IdentityHashMap<>());
  private @Nullable Catalog catalog;
  private @Nullable Savepoint start;
  private boolean hasLockedSession;
  private boolean isReturned;

  /** What shows that the rehearsal may not have been undone, as a clause. */
  private volatile @Nullable String damage;

  /** The number of statements that have written, in all transactions of the rehearsal. */
  int writes;

  /**
   * Describes a connection. It must then {@link #begin}, and be {@linkplain #giveBack returned}.
   */
  LentDatabase(Connection connection, String address, Origin origin) throws SQLException {
    this.connection = connection;
    this.address = address;
    this.origin = origin;
    this.dialect = Dialect.of(connection);
    this.quoting = dialect.quotingOf(connection);
    this.hadAutoCommit = connection.getAutoCommit();
    this.ownsTransaction = hadAutoCommit || origin != Origin.BORROWED;
    this.savepoints = new Savepoints(connection, dialect);
    this.tables = new WrittenTables(connection, dialect);
  }

  /** Returns what identifies the database of a connection. */
  static String addressOf(Connection connection) throws SQLException {
    DatabaseMetaData database = connection.getMetaData();
    return database.getURL() + ' ' + database.getUserName();
  }

  /** Sets the savepoint to which {@link #rollBack} returns, before any call has the connection. */
  synchronized void begin() throws SQLException {
    if (connection.getAutoCommit()) {
      connection.setAutoCommit(false);
    }
    start = savepoints.set();
  }

  /** Returns true if the locks of the rehearsal stay in a transaction of the program. */
  boolean leavesLocks() {
    return dialect.keepsLocks() && !ownsTransaction;
  }

  private void requireUsable() throws SQLException {
    if (isReturned || damage != null) {
      throw new SQLException("Redflag has ended this rehearsal");
    }
  }

  /** Runs work so that the real transaction survives its failure, or is used no further. */
  synchronized <T> T execute(SqlSupplier<T> work) throws SQLException {
    requireUsable();
    // After an error that has ended its transaction, SQLite would commit each later statement.
    if (!dialect.abortsAfterError() && dialect != Dialect.SQLITE) {
      return work.get();
    }
    Savepoint before = savepoints.set();
    T result;
    try {
      result = work.get();
    } catch (SQLException | RuntimeException e) {
      rollBackTo(before);
      savepoints.release(before);
      throw e;
    }
    savepoints.release(before);
    return result;
  }

  /** Runs queries whose failure stops the rehearsal, so that its first savepoint is enough. */
  synchronized <T> T inspect(SqlSupplier<T> queries) throws SQLException {
    requireUsable();
    return queries.get();
  }

  synchronized Reach reachOf(Sql sql) throws SQLException {
    if (catalog == null) {
      catalog = execute(() -> Catalog.read(connection, dialect));
    }
    return catalog.reachOf(sql);
  }

  /**
   * Prepares for a statement that takes or releases a lock of the session, and returns false if the
   * session's locks could not be restored afterwards.
   */
  synchronized boolean trySessionLock(Reach reach) {
    hasLockedSession |= origin == Origin.OPENED && reach.locksSession();
    return hasLockedSession;
  }

  synchronized Savepoint setSavepoint() throws SQLException {
    requireUsable();
    return savepoints.set();
  }

  synchronized void release(Savepoint savepoint) throws SQLException {
    requireUsable();
    savepoints.release(savepoint);
  }

  /** Rolls back to a savepoint. If that is gone, something has ended the real transaction. */
  synchronized void rollBackTo(Savepoint savepoint) throws SQLException {
    requireUsable();
    try {
      savepoints.rollBackTo(savepoint);
    } catch (SQLException | RuntimeException e) {
      if (savepoint.equals(start) || dialect == Dialect.SQLITE) {
        damage = "its transaction has ended early";
      }
      throw e;
    }
  }

  /** Throws if a commit would violate a deferred constraint. */
  synchronized void checkDeferredConstraints() throws SQLException {
    if (catalog != null && catalog.hasDeferredConstraints()) {
      Savepoint before = setSavepoint();
      try (Statement statement = connection.createStatement()) {
        statement.execute("set constraints all immediate");
      } finally {
        rollBackTo(before);
        release(before);
      }
    }
  }

  /** Keeps a statement, to close it at the end. */
  synchronized Statement keep(Statement statement) {
    statements.add(statement);
    return statement;
  }

  /** Drops a statement that the program has closed. */
  synchronized void forget(Statement statement) {
    statements.remove(statement);
  }

  /** Undoes all writes of the rehearsal so far. */
  synchronized void rollBack() throws SQLException {
    if (start != null) {
      rollBackTo(start);
      if (dialect == Dialect.OTHER) {
        Savepoint next = savepoints.set(); // HSQLDB has released the first.
        start = Savepoints.exists(next) ? next : start;
      }
    }
  }

  /** Undoes all writes, checks that they are undone, and returns the connection to its owner. */
  synchronized void giveBack() throws SQLException {
    try {
      Hidden.call(this::restoreDatabase);
    } finally {
      isReturned = true;
      restoreConnection(); // The detector must see the locks of a pool.
    }
  }

  private boolean restoreDatabase() throws SQLException {
    undoAndCheck();
    tables.restoreCounters();
    if (hasLockedSession) {
      Dialect.firstRow(
          connection,
          dialect.isInnoDb() ? "select release_all_locks()" : "select pg_advisory_unlock_all()");
    }
    return true;
  }

  private void undoAndCheck() throws SQLException {
    List<String> changed = tables.names();
    try {
      for (Statement statement : statements) {
        closeQuietly(statement);
      }
      undo();
      List<String> found = readChangedTables();
      if (!found.isEmpty()) {
        changed = found;
        damage = Objects.requireNonNullElse(damage, "its tables are not as before");
      }
    } catch (SQLException | RuntimeException e) {
      damage = Objects.requireNonNullElse(damage, "its tables could not be checked");
      throw e;
    } finally {
      String cause = damage;
      if (cause != null && !changed.isEmpty()) {
        damage = cause + " (" + String.join(", ", changed) + ")";
      }
    }
  }

  /** A query locks its table against a change of the schema, until its savepoint is rolled back. */
  private List<String> readChangedTables() throws SQLException {
    if (ownsTransaction || damage != null || !(dialect.abortsAfterError() || dialect.isInnoDb())) {
      return tables.readChanged();
    }
    Savepoint before = savepoints.set();
    try {
      return tables.readChanged();
    } finally {
      savepoints.rollBackTo(before);
      savepoints.release(before);
    }
  }

  private static void closeQuietly(Statement statement) {
    try {
      statement.close();
    } catch (SQLException e) {
      // The rollback that follows shows whether the connection still works.
    }
  }

  private void undo() throws SQLException {
    Savepoint savepoint = start;
    try {
      if (savepoint != null) {
        rollBackTo(savepoint);
        if (dialect.isInnoDb()
            && ownsTransaction
            && Dialect.firstRow(connection, "show warnings").contains(INCOMPLETE_ROLLBACK)) {
          damage = "it has written to a table without transactions";
        }
        savepoints.release(savepoint);
      }
    } catch (SQLException | RuntimeException e) {
      damage = Objects.requireNonNullElse(damage, "its transaction has ended early");
      abandon();
    }
  }

  /** Ends the real transaction, because its owner's commit could include the rehearsal's rows. */
  private void abandon() throws SQLException {
    try {
      connection.rollback();
    } catch (SQLException e) {
      connection.abort(Runnable::run);
      connection.close();
    }
  }

  private void restoreConnection() throws SQLException {
    try {
      if (ownsTransaction && !connection.getAutoCommit()) {
        connection.rollback();
        connection.setAutoCommit(hadAutoCommit);
      }
    } finally {
      if (origin == Origin.OPENED) {
        connection.close();
      }
    }
  }

  /** Returns what shows that the rehearsal may not have been undone, as a clause, or null. */
  @Nullable String damage() {
    return damage;
  }
}
