package dev.redflag.fleet.store;

import static dev.redflag.fleet.store.VersionKey.OF_VERSION;

import dev.redflag.fleet.RunReport;
import dev.redflag.fleet.RunReport.Kind;
import dev.redflag.fleet.SitePairName;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The statements for runs. */
@NullMarked
final class RunTable {
  /** Allows for clock skew between machines, and for the time that a run waited for the store. */
  private static final long SKEW_MILLIS = 60_000;

  private static final String INSERT =
      "insert into run (id, program, version, kind, site1, site2, assigned_at)"
          + " values (?, ?, ?, ?, ?, ?, ?)";

  /** A run that has not ended, and the pair that it tests, if any. */
  record Pending(VersionKey version, @Nullable SitePairName pair) {}

  private final Sql sql;

  RunTable(Sql sql) {
    this.sql = sql;
  }

  /** Counts the observing runs of a version, up to a limit. */
  long countObservations(VersionKey key, int limit) throws SQLException {
    return sql.number(
        "select count(*) from (select 1 as one from run"
            + OF_VERSION
            + " and kind = ? limit "
            + limit
            + ") as early",
        key,
        name(Kind.OBSERVE));
  }

  /**
   * Counts the runs that tested a pair since the last observing run, up to a limit. Runs from a
   * machine whose clock is far ahead count only when the other clocks reach their time.
   */
  long countTestsSinceObservation(VersionKey key, long now, int limit) throws SQLException {
    return sql.number(
        "select count(*) from (select 1 as one from run"
            + OF_VERSION
            + " and kind = ? and assigned_at <= ? and assigned_at >= (select"
            + " coalesce(max(assigned_at), 0) from run"
            + OF_VERSION
            + " and kind = ? and assigned_at <= ?) limit "
            + limit
            + ") as late",
        key,
        name(Kind.CHASE),
        now + SKEW_MILLIS,
        key,
        name(Kind.OBSERVE),
        now + SKEW_MILLIS);
  }

  void insert(String run, VersionKey key, Kind kind, @Nullable SitePairName pair, long now)
      throws SQLException {
    sql.update(
        INSERT,
        run,
        key,
        name(kind),
        pair == null ? null : pair.first(),
        pair == null ? null : pair.second(),
        now);
  }

  /** Returns a run if it exists and has not ended. */
  @Nullable Pending findPending(String run) throws SQLException {
    List<String[]> rows =
        sql.texts(
            "select program, version, site1, site2 from run where id = ? and ended_at is null",
            run);
    if (rows.isEmpty()) {
      return null;
    }
    String[] row = rows.get(0);
    return new Pending(
        new VersionKey(row[0], row[1]), row[2] == null ? null : new SitePairName(row[2], row[3]));
  }

  /** Records the end of a run, even if its start is unknown. Returns false if it had ended. */
  boolean tryEnd(RunReport report) throws SQLException {
    sql.update(
        INSERT + " on conflict do nothing",
        report.run(),
        VersionKey.of(report),
        name(report.kind()),
        report.first(),
        report.second(),
        report.ended() - report.totalMillis());
    int updated =
        sql.update(
            "update run set ended_at = ?, status = ?, total_ms = ?, waited_ms = ?, late_ms = ?"
                + " where id = ? and ended_at is null",
            report.ended(),
            report.status(),
            report.totalMillis(),
            report.waitedMillis(),
            report.lateMillis(),
            report.run());
    return updated > 0;
  }

  void delete(String run) throws SQLException {
    sql.update("delete from run where id = ?", run);
  }

  /** Deletes the runs that were assigned before a time, and returns their number. */
  long deleteBefore(long time) throws SQLException {
    return sql.update("delete from run where assigned_at < ?", time);
  }

  private static String name(Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }
}
