package dev.redflag.rows.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The next value of an identity column of H2. A rollback does not restore it, and many tests expect
 * their first row to get the key 1. H2 can reset it without a commit. Sequences are left alone,
 * because a program may keep a range of their values in memory.
 *
 * @param maximum the query for the highest key
 * @param restart the statement that sets the next value, without that value
 */
record IdentityCounter(String maximum, String restart, long next) {
  private static final String OF_TABLE =
      " LOWER(C.TABLE_NAME) = ? AND (C.TABLE_SCHEMA = SCHEMA() OR LOWER(C.TABLE_SCHEMA || '.' || C.TABLE_NAME) = ?)";

  /** Returns the counter of a table, or null if it has none. */
  static @Nullable IdentityCounter of(Connection h2, Table table, String spelling)
      throws SQLException {
    String query =
        h2.getMetaData().getDatabaseMajorVersion() < 2
            ? "SELECT C.COLUMN_NAME, S.CURRENT_VALUE + S.INCREMENT FROM INFORMATION_SCHEMA.COLUMNS C"
                + " JOIN INFORMATION_SCHEMA.SEQUENCES S ON S.SEQUENCE_NAME = C.SEQUENCE_NAME"
                + " WHERE S.IS_GENERATED AND"
            : "SELECT C.COLUMN_NAME, C.IDENTITY_BASE FROM INFORMATION_SCHEMA.COLUMNS C"
                + " WHERE C.IS_IDENTITY = 'YES' AND C.IDENTITY_BASE IS NOT NULL AND";
    List<String> found =
        Dialect.firstRow(h2, query + OF_TABLE, table.name(), table.qualifiedName());
    if (found.isEmpty()) {
      return null;
    }
    String column = '"' + found.get(0) + '"';
    return new IdentityCounter(
        "SELECT COALESCE(MAX(" + column + "), -1) FROM " + spelling,
        "ALTER TABLE " + spelling + " ALTER COLUMN " + column + " RESTART WITH ",
        Long.parseLong(found.get(1)));
  }

  /** Resets the counter, unless a row has got a later key in the meantime. */
  void restore(Connection h2) throws SQLException {
    if (Long.parseLong(Dialect.firstRow(h2, maximum).get(0)) < next) {
      try (Statement statement = h2.createStatement()) {
        statement.execute(restart + next);
      }
    }
  }
}
