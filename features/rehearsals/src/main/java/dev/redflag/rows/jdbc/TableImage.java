package dev.redflag.rows.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The contents of a table before a rehearsal wrote to it. It keeps one hash per row, and values
 * only of the rows that change. It needs no key, because rows that two executions insert have
 * different ones. Callers hold the monitor of the database.
 */
final class TableImage {
  private static final int MAX_ROWS = 100_000;
  private static final int MAX_CHANGED_VALUES = 250_000;
  private static final int MAX_VALUE = 80;
  private static final int FETCHED_ROWS = 200;

  /** A table is too large to compare. The message is a clause. */
  static final class TooLarge extends SQLException {
    private static final long serialVersionUID = 1L;

    TooLarge(String reason) {
      super(reason);
    }
  }

  /**
   * A column.
   *
   * @param type a constant of {@link Types}
   * @param isGenerated whether a counter of the database provides its values
   */
  record Column(String name, int type, boolean isGenerated) {
    boolean isNumeric() {
      return switch (type) {
        case Types.TINYINT,
            Types.SMALLINT,
            Types.INTEGER,
            Types.BIGINT,
            Types.NUMERIC,
            Types.DECIMAL ->
            true;
        default -> false;
      };
    }

    boolean isBinary() {
      return switch (type) {
        case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB, Types.JAVA_OBJECT ->
            true;
        default -> false;
      };
    }
  }

  /**
   * How a table differs from its image. An update removes one row and adds another.
   *
   * @param removed by the hash of a row, how many such rows are gone
   */
  record Change(int rows, List<List<String>> added, Map<Long, Integer> removed) {
    boolean isEmpty() {
      return added.isEmpty() && removed.isEmpty();
    }
  }

  final String spelling;
  final List<Column> columns = new ArrayList<>();
  final Change unchanged;
  private final Connection connection;
  private final Map<Long, Integer> hashes = new HashMap<>();
  private final Map<Long, List<String>> removedRows = new HashMap<>();

  /** Reads a table, given its name as a statement has spelled it. */
  TableImage(Connection connection, String spelling) throws SQLException {
    this.connection = connection;
    this.spelling = spelling;
    int rows = scan(MAX_ROWS, (hash, values) -> hashes.merge(hash, 1, Integer::sum));
    if (rows > MAX_ROWS) {
      throw new TooLarge("a table that it writes has more than " + MAX_ROWS + " rows");
    }
    this.unchanged = new Change(rows, List.of(), Map.of());
  }

  /** Reads the table again, and returns how it has changed. */
  Change readChange() throws SQLException {
    int limit = MAX_CHANGED_VALUES / Math.max(1, columns.size());
    Map<Long, Integer> missing = new HashMap<>(hashes);
    List<List<String>> added = new ArrayList<>();
    int rows =
        scan(
            unchanged.rows + limit,
            (hash, values) -> {
              if (missing.containsKey(hash)) {
                missing.compute(hash, (key, count) -> count == 1 ? null : count - 1);
              } else if (added.size() <= limit) {
                added.add(values);
              }
            });
    if (added.size() > limit || missing.size() > limit) {
      throw new TooLarge("it changes more than " + MAX_CHANGED_VALUES + " values of one table");
    }
    return new Change(rows, added, Map.copyOf(missing));
  }

  /** Reads the values of the rows that changes have removed. The table must be unchanged now. */
  void readRemovedRows(List<Change> changes) throws SQLException {
    Set<Long> wanted = new HashSet<>();
    changes.forEach(change -> wanted.addAll(change.removed.keySet()));
    wanted.removeAll(removedRows.keySet());
    if (!wanted.isEmpty()) {
      scan(
          MAX_ROWS,
          (hash, values) -> {
            if (wanted.contains(hash)) {
              removedRows.put(hash, values);
            }
          });
    }
  }

  /**
   * Returns by how much a change has altered the frequency of each value in a column. Call {@link
   * #readRemovedRows} first.
   */
  Map<String, Integer> effectOf(Change change, int column) {
    Map<String, Integer> effect = new TreeMap<>();
    change.added.forEach(row -> effect.merge(row.get(column), 1, Integer::sum));
    change.removed.forEach(
        (hash, count) -> {
          List<String> row = removedRows.get(hash);
          effect.merge(row == null ? "?" : row.get(column), -count, Integer::sum);
        });
    effect.values().removeIf(count -> count == 0);
    return effect;
  }

  /**
   * Passes on the hash and the values of each row, and returns their number, up to one too many.
   */
  private int scan(int limit, BiConsumer<Long, List<String>> visitor) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.setMaxRows(limit + 1);
      // Otherwise drivers load the whole result. That of MySQL streams only for this special value.
      boolean isMySql = connection.getMetaData().getDriverName().startsWith("MySQL Connector");
      statement.setFetchSize(isMySql ? Integer.MIN_VALUE : Math.min(FETCHED_ROWS, limit));
      try (ResultSet result = statement.executeQuery("select * from " + spelling)) {
        ResultSetMetaData described = result.getMetaData();
        for (int i = columns.size() + 1; i <= described.getColumnCount(); i++) {
          String name = described.getColumnName(i).toLowerCase(Locale.ROOT);
          columns.add(new Column(name, described.getColumnType(i), described.isAutoIncrement(i)));
        }
        int rows = 0;
        for (; result.next(); rows++) {
          List<String> values = new ArrayList<>(columns.size());
          for (Column column : columns) {
            values.add(valueOf(result, values.size() + 1, column));
          }
          visitor.accept(hashOf(String.join("\0", values)), values);
        }
        return rows;
      }
    }
  }

  /** Returns a row's values by the names of their columns, without those that are null. */
  Map<String, String> byColumn(List<String> row) {
    Map<String, String> values = new TreeMap<>();
    for (int i = 0; i < row.size(); i++) {
      values.put(columns.get(i).name(), row.get(i));
    }
    values.values().removeAll(Set.of("null", "bytes #0"));
    return values;
  }

  private static String valueOf(ResultSet result, int index, Column column) throws SQLException {
    if (column.isBinary()) {
      return "bytes #" + Integer.toHexString(Arrays.hashCode(result.getBytes(index)));
    }
    String value = String.valueOf(result.getString(index));
    return value.length() <= MAX_VALUE
        ? value
        : value.substring(0, MAX_VALUE) + Long.toHexString(hashOf(value));
  }

  /** The 64-bit hash FNV-1a. */
  private static long hashOf(String text) {
    long hash = 0xCBF29CE484222325L;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * 0x100000001B3L;
    }
    return hash;
  }
}
