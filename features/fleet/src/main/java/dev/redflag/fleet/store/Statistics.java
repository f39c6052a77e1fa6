package dev.redflag.fleet.store;

import static dev.redflag.fleet.store.VersionKey.OF_VERSION;

import dev.redflag.fleet.FleetStatus;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The read-only queries that summarize all tables. */
@NullMarked
final class Statistics {
  private static final int NEXT_PAIRS_SHOWN = 5;

  private final Sql sql;

  Statistics(Sql sql) {
    this.sql = sql;
  }

  FleetStatus status(VersionKey key) throws SQLException {
    String pairs = "select count(*) from pair" + OF_VERSION;
    long seenPairs = number(pairs, key);
    long staticPairs = number("select static_pair_count from program_version" + OF_VERSION, key);
    List<String> next = nextPairs(key);
    return new FleetStatus(
        key.program(),
        key.digest(),
        Math.max(0, staticPairs - seenPairs),
        number(pairs + PairTable.OPEN + " and tries = 0", key),
        number(pairs + PairTable.OPEN + " and tries > 0", key),
        number(pairs + " and proved_at is not null", key),
        number(pairs + " and retired_at is not null", key),
        number("select count(*) from run" + OF_VERSION, key),
        number("select count(*) from run" + OF_VERSION + " and ended_at is null", key),
        number("select coalesce(sum(total_ms), 0) from run" + OF_VERSION, key),
        number("select coalesce(sum(waited_ms), 0) from run" + OF_VERSION, key),
        number(
            "select coalesce(max((waited_ms - coalesce(late_ms, 0)) * 1000000 / case when total_ms"
                + " < 1000 then 1000 else total_ms end), 0) from run"
                + OF_VERSION,
            key),
        number("select coalesce(max(late_ms), 0) from run" + OF_VERSION, key),
        number("select count(*) from finding" + OF_VERSION, key),
        next);
  }

  private List<String> nextPairs(VersionKey key) throws SQLException {
    List<String> urgent = nextPairs(key, PairTable.URGENT);
    return urgent.isEmpty() ? nextPairs(key, "") : urgent;
  }

  private List<String> nextPairs(VersionKey key, String condition) throws SQLException {
    String query =
        "select site1, site2 from pair"
            + OF_VERSION
            + PairTable.OPEN
            + condition
            + PairTable.BY_PRIORITY
            + " limit "
            + NEXT_PAIRS_SHOWN;
    return sql.texts(query, key).stream().map(row -> row[0] + "," + row[1]).toList();
  }

  private long number(String query, VersionKey key) throws SQLException {
    return sql.number(query, key);
  }
}
