package dev.redflag.agent.mode.rows.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
    /** The program keeps it, perhaps in a transaction with the test's data. */
    BORROWED
  }

  final Connection connection;
  final Dialect dialect;
  final String address;

  private final Origin origin;
  private final boolean hadAutoCommit;
  private final Map<Table, String> spellings = new LinkedHashMap<>();
  private final List<IdentityCounter> counters = new ArrayList<>();
  private final List<Statement> statements = new ArrayList<>();
  private @Nullable Savepoint start;

  /** The number of statements that have written, in all transactions of the rehearsal. */
  int writes;

  LentDatabase(Connection connection, String address, Origin origin) throws SQLException {
    this.connection = connection;
    this.address = address;
    this.origin = origin;
    this.dialect = Dialect.of(connection);
    this.hadAutoCommit = connection.getAutoCommit();
    if (hadAutoCommit) {
      connection.setAutoCommit(false);
    }
  }

  /** Returns what identifies the database of a connection. */
  static String addressOf(Connection connection) throws SQLException {
    DatabaseMetaData database = connection.getMetaData();
    return database.getURL() + ' ' + database.getUserName();
  }

  /** Sets the savepoint to which {@link #rollBack} returns, unless it is set. */
  synchronized void begin() throws SQLException {
    if (start == null) {
      start = connection.setSavepoint();
    }
  }

  /** Runs a statement so that the real transaction survives its failure. */
  synchronized @Nullable Object execute(DriverCall statement) throws SQLException {
    begin();
    if (!dialect.abortsAfterError()) {
      return statement.run();
    }
    Savepoint before = connection.setSavepoint();
    try {
      Object result = statement.run();
      connection.releaseSavepoint(before);
      return result;
    } catch (SQLException | RuntimeException e) {
      connection.rollback(before);
      throw e;
    }
  }

  /** Throws if a commit would violate a deferred constraint. */
  synchronized void checkDeferredConstraints() throws SQLException {
    if (dialect == Dialect.POSTGRESQL) {
      Savepoint before = connection.setSavepoint();
      try (Statement statement = connection.createStatement()) {
        statement.execute("set constraints all immediate");
      } finally {
        connection.rollback(before);
      }
    }
  }

  /** Prepares for a write of a table, and returns false if it could not be rolled back. */
  synchronized boolean tryAddTable(Table table, String spelling) throws SQLException {
    if (spellings.containsKey(table)) {
      return true;
    } else if (!dialect.canRollBack(connection, table)) {
      return false;
    }
    spellings.put(table, spelling);
    IdentityCounter counter =
        dialect == Dialect.H2 ? IdentityCounter.of(connection, table, spelling) : null;
    if (counter != null) {
      counters.add(counter);
    }
    return true;
  }

  /** Reads a table that was added, and returns null if it is too large. */
  synchronized @Nullable TableImage read(Table table) throws SQLException {
    String spelling = Objects.requireNonNull(spellings.get(table));
    return (TableImage) execute(() -> TableImage.read(connection, spelling));
  }

  /** Keeps a statement, to close it at the end. */
  synchronized Statement keep(Statement statement) {
    statements.add(statement);
    return statement;
  }

  /** Undoes all writes of the rehearsal. */
  synchronized void rollBack() throws SQLException {
    if (start != null) {
      connection.rollback(start); // It is not released, because HSQLDB has done that already.
      start = null;
    }
  }

  /** Undoes all writes, and returns the connection to its owner. */
  synchronized void giveBack() throws SQLException {
    try {
      rollBack();
    } catch (SQLException | RuntimeException e) {
      abandon(); // The owner's commit would include the rehearsal's rows.
      throw e;
    }
    try {
      for (Statement statement : statements) {
        statement.close();
      }
      for (IdentityCounter counter : counters) {
        counter.restore(connection);
      }
    } finally {
      if (hadAutoCommit || origin == Origin.OPENED) {
        connection.rollback();
        connection.setAutoCommit(hadAutoCommit);
      }
      if (origin == Origin.OPENED) {
        connection.close();
      }
    }
  }

  /** Ends the real transaction without a commit, at the price of the connection. */
  private void abandon() throws SQLException {
    try {
      connection.rollback();
    } catch (SQLException e) {
      connection.abort(Runnable::run);
    }
    connection.close();
  }
}
