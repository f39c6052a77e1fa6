package dev.redflag.rows.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.IntStream;

/** Finds out how many rows a statement has written or locked, without consuming its results. */
final class RowCounts {
  static final long UNKNOWN = Statement.SUCCESS_NO_INFO;

  private RowCounts() {}

  /** Returns the count of each statement of an answer. A result set counts as one row or none. */
  static long[] of(SqlCommand.Answer answer, List<SqlCommand> commands, Dialect dialect)
      throws SQLException {
    Object result = answer.result();
    if (result instanceof Number count) {
      return new long[] {count.longValue()};
    } else if (result instanceof int[] counts) {
      return IntStream.of(counts).asLongStream().toArray();
    } else if (result instanceof long[] counts) {
      return counts;
    } else if (Boolean.FALSE.equals(result)) {
      return new long[] {answer.statement().getUpdateCount()};
    } else if (Boolean.TRUE.equals(result) && dialect != Dialect.SQLITE) {
      result = answer.statement().getResultSet(); // SQLite hands it out only once.
    }
    Sql sql = commands.get(0).sql();
    boolean isOwnResult = dialect != Dialect.OTHER && !(sql.writes() && sql.isInsideQuery());
    if (isOwnResult && result instanceof ResultSet rows) {
      return new long[] {rows.isBeforeFirst() ? 1 : 0};
    }
    return new long[] {UNKNOWN};
  }
}
