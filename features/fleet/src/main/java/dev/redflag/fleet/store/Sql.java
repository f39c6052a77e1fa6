package dev.redflag.fleet.store;

import dev.redflag.fleet.SitePairName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Runs the statements of a transaction, in the SQL that SQLite and PostgreSQL both speak. */
final class Sql {
  /** Rows that go to the database at once. */
  private static final int BATCH = 1_000;

  private final Connection connection;

  /** Whether rows can be locked one by one, so that others pass by them. */
  private final boolean locksRows;

  Sql(Connection connection, boolean locksRows) {
    this.connection = connection;
    this.locksRows = locksRows;
  }

  boolean locksRows() {
    return locksRows;
  }

  int update(String sql, Object... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      set(statement, values);
      return statement.executeUpdate();
    }
  }

  /** Does the same with each row; how many rows of the table each changed. */
  int[] batch(String sql, List<Object[]> rows) throws SQLException {
    int[] counts = new int[rows.size()];
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int from = 0; from < counts.length; from += BATCH) {
        int to = Math.min(counts.length, from + BATCH);
        for (Object[] row : rows.subList(from, to)) {
          set(statement, row);
          statement.addBatch();
        }
        System.arraycopy(statement.executeBatch(), 0, counts, from, to - from);
      }
    }
    return counts;
  }

  long number(String sql, Object... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      set(statement, values);
      try (ResultSet rows = statement.executeQuery()) {
        return rows.next() ? rows.getLong(1) : 0;
      }
    }
  }

  List<String[]> texts(String sql, Object... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      set(statement, values);
      try (ResultSet rows = statement.executeQuery()) {
        List<String[]> all = new ArrayList<>();
        int columns = rows.getMetaData().getColumnCount();
        while (rows.next()) {
          String[] row = new String[columns];
          for (int i = 0; i < columns; i++) {
            row[i] = rows.getString(i + 1);
          }
          all.add(row);
        }
        return all;
      }
    }
  }

  /** A version and a pair each fill two parameters. */
  private static void set(PreparedStatement statement, Object... values) throws SQLException {
    int next = 1;
    for (Object value : values) {
      if (value instanceof VersionKey key) {
        statement.setString(next++, key.program());
        statement.setString(next++, key.digest());
      } else if (value instanceof SitePairName pair) {
        statement.setString(next++, pair.first());
        statement.setString(next++, pair.second());
      } else if (value instanceof Number number) {
        statement.setLong(next++, number.longValue());
      } else {
        statement.setString(next++, (String) value);
      }
    }
  }
}
