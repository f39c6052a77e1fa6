package dev.redflag.agent.mode.rows.jdbc;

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
      case "MySQL", "MariaDB" ->
          firstRow(connection, "show variables like 'innodb_snapshot_isolation'").contains("ON")
              ? INNODB_WITH_SNAPSHOT_ISOLATION
              : INNODB;
      default -> OTHER;
    };
  }

  /** Returns what an isolation level of {@link Connection} means in this database. */
  Isolation isolationAt(int level) {
    if (level <= Connection.TRANSACTION_READ_COMMITTED) {
      return Isolation.READ_COMMITTED;
    } else if (level >= Connection.TRANSACTION_SERIALIZABLE || this == OTHER) {
      return Isolation.SERIALIZABLE;
    }
    return this == INNODB ? Isolation.STALE_QUERIES : Isolation.SNAPSHOT;
  }

  /** Returns true if a failed statement makes all later ones of its transaction fail. */
  boolean abortsAfterError() {
    return this == POSTGRESQL;
  }

  /** Returns true unless the storage engine of a table ignores a rollback. */
  boolean canRollBack(Connection connection, Table table) throws SQLException {
    if (this != INNODB && this != INNODB_WITH_SNAPSHOT_ISOLATION) {
      return true;
    }
    String query =
        "select t.engine from information_schema.tables t"
            + " join information_schema.engines e on e.engine = t.engine"
            + " where e.transactions <> 'YES' and lower(t.table_name) = ?"
            + " and (t.table_schema = database() or lower(concat(t.table_schema, '.', t.table_name)) = ?)";
    return firstRow(connection, query, table.name(), table.qualifiedName()).isEmpty();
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
