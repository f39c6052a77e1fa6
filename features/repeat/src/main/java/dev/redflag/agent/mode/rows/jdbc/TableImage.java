package dev.redflag.agent.mode.rows.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a table, without its dates and times. It needs no key, because rows that two
 * executions insert have different ones.
 *
 * @param columns by name, how often each value occurs
 * @param numeric the names of the columns that hold numbers
 */
record TableImage(int rows, Map<String, Map<String, Integer>> columns, Set<String> numeric) {
  static final int MAX_ROWS = 100_000;

  /** Reads a table, and returns null if it is too large. */
  static @Nullable TableImage read(Connection connection, String table) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.setMaxRows(MAX_ROWS + 1);
      try (ResultSet result = statement.executeQuery("select * from " + table)) {
        TableImage image = of(result);
        return image.rows > MAX_ROWS ? null : image;
      }
    }
  }

  private static TableImage of(ResultSet result) throws SQLException {
    ResultSetMetaData columns = result.getMetaData();
    Map<String, Map<String, Integer>> byName = new LinkedHashMap<>();
    Map<Integer, Map<String, Integer>> byIndex = new LinkedHashMap<>();
    Set<String> numeric = new HashSet<>();
    Set<Integer> binary = new HashSet<>();
    for (int i = 1; i <= columns.getColumnCount(); i++) {
      String name = columns.getColumnName(i).toLowerCase(Locale.ROOT);
      switch (columns.getColumnType(i)) {
        case Types.DATE,
            Types.TIME,
            Types.TIMESTAMP,
            Types.TIME_WITH_TIMEZONE,
            Types.TIMESTAMP_WITH_TIMEZONE -> {
          continue;
        }
        case Types.TINYINT,
            Types.SMALLINT,
            Types.INTEGER,
            Types.BIGINT,
            Types.NUMERIC,
            Types.DECIMAL ->
            numeric.add(name);
        case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB, Types.JAVA_OBJECT ->
            binary.add(i);
        default -> {}
      }
      byIndex.put(i, byName.computeIfAbsent(name, key -> new HashMap<>()));
    }
    int rows = 0;
    for (; result.next(); rows++) {
      for (Map.Entry<Integer, Map<String, Integer>> column : byIndex.entrySet()) {
        int index = column.getKey();
        String value =
            binary.contains(index)
                ? "bytes #" + Integer.toHexString(Arrays.hashCode(result.getBytes(index)))
                : result.getString(index);
        column.getValue().merge(value == null ? "null" : value, 1, Integer::sum);
      }
    }
    return new TableImage(rows, byName, numeric);
  }

  /** Returns the values of a column that another image has less often, sorted and repeated. */
  List<String> valuesNotIn(TableImage other, String column) {
    Map<String, Integer> theirs = other.columns.getOrDefault(column, Map.of());
    List<String> values = new ArrayList<>();
    columns
        .getOrDefault(column, Map.of())
        .forEach(
            (value, count) ->
                values.addAll(
                    Collections.nCopies(
                        Math.max(0, count - theirs.getOrDefault(value, 0)), value)));
    Collections.sort(values);
    return values;
  }

  /** Returns true if a column has the same values in both images. */
  boolean agreesWith(TableImage other, String column) {
    return Objects.equals(columns.get(column), other.columns.get(column));
  }
}
