package dev.redflag.rows.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The differences between databases that decide whether they allow an execution. */
enum Dialect {
  H2,
  POSTGRESQL,
  /** MySQL, and MariaDB without {@code innodb_snapshot_isolation}. */
  INNODB,
  INNODB_WITH_SNAPSHOT_ISOLATION,
  SQLITE,

  /** A database whose readers may take locks, and wait for writers. */
  OTHER;

  /** How a transaction relates to another one that commits while it runs. */
  enum Isolation {
    /** Each statement sees the commit. */
    READ_COMMITTED,
    /** Queries do not see the commit, but writes do. */
    STALE_QUERIES,
    /** Queries do not see the commit, and a write of a row that it has changed fails. */
    SNAPSHOT,
    /** The two transactions have the effect that they would have in turn, or one fails. */
    SERIALIZABLE
  }

  static Dialect of(Connection connection) throws SQLException {
    return switch (connection.getMetaData().getDatabaseProductName()) {
      case "H2" -> H2;
      case "PostgreSQL" -> POSTGRESQL;
      case "SQLite" -> SQLITE;
      case "MySQL", "MariaDB" ->
          firstRow(connection, "show variables like 'innodb_snapshot_isolation'").contains("ON")
              ? INNODB_WITH_SNAPSHOT_ISOLATION
              : INNODB;
      default -> OTHER;
    };
  }

  /** Returns what an isolation level of {@link Connection} means in this database. */
  Isolation isolationAt(int level) {
    if (level <= Connection.TRANSACTION_READ_COMMITTED && this != SQLITE) {
      return Isolation.READ_COMMITTED;
    } else if (level >= Connection.TRANSACTION_SERIALIZABLE || !hasIndependentReaders()) {
      return Isolation.SERIALIZABLE;
    }
    return this == INNODB ? Isolation.STALE_QUERIES : Isolation.SNAPSHOT;
  }

  /** Returns true if a failed statement makes all later ones of its transaction fail. */
  boolean abortsAfterError() {
    return this == POSTGRESQL;
  }

  boolean isInnoDb() {
    return this == INNODB || this == INNODB_WITH_SNAPSHOT_ISOLATION;
  }

  /** Returns true if readers and writers never wait for each other, and writers lock only rows. */
  boolean hasIndependentReaders() {
    return this != SQLITE && this != OTHER;
  }

  /** Returns true if a rollback to a savepoint does not release the locks taken since then. */
  boolean keepsLocks() {
    return isInnoDb() || this == SQLITE;
  }

  /** Returns true if a statement that fails may hold a lock until the commit. */
  boolean locksAfterError() {
    return this != H2 && this != POSTGRESQL;
  }

  /** Returns true if a statement that finds no row may hold a lock until the commit. */
  boolean locksWithoutRow(int level) {
    return !hasIndependentReaders()
        || (isInnoDb() && level > Connection.TRANSACTION_READ_COMMITTED);
  }

  /** Returns how a connection writes its strings. */
  Quoting quotingOf(Connection connection) throws SQLException {
    if (!isInnoDb()) {
      return this == SQLITE ? Quoting.SQLITE : Quoting.STANDARD;
    }
    return Quoting.ofMySql(firstRow(connection, "select @@sql_mode").get(0));
  }

  /** Returns the values in the first row of a query's result, or none if it has no row. */
  static List<String> firstRow(Connection connection, String query, String... parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setString(i + 1, parameters[i]);
      }
      try (ResultSet result = statement.executeQuery()) {
        List<String> values = new ArrayList<>();
        int columns = result.next() ? result.getMetaData().getColumnCount() : 0;
        for (int i = 1; i <= columns; i++) {
          values.add(String.valueOf(result.getString(i)));
        }
        return values;
      }
    }
  }
}
