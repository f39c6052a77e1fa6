package dev.redflag.fleet.store;

import static dev.redflag.fleet.store.VersionKey.OF_VERSION;
import static java.util.stream.Collectors.joining;

import dev.redflag.fleet.RunReport;
import dev.redflag.fleet.SitePairName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The statements for candidate pairs, and for the seen sites from which they are formed. */
@NullMarked
final class PairTable {
  /** The SQL condition for pairs that still need testing. */
  static final String OPEN = " and proved_at is null and retired_at is null";

  /** The order of testing: fewest tries first, then highest weight, then oldest last try. */
  static final String BY_PRIORITY = " order by tries, weight desc, last_try, site1, site2";

  /**
   * One try rarely proves a race, so urgent pairs get several before all others get their first.
   */
  static final String URGENT = urgentBelow(4);

  /** The urgent pairs that still get runs of their own. */
  private static final String WORTH_A_RUN = urgentBelow(Policy.FOCUSED_TRIES);

  private static final String OF_SITES = " and site1 = ? and site2 = ?";

  /** How far the queue is searched for pairs on further variables. */
  private static final int WINDOW = 256;

  /** A pair that is to be added. */
  record Candidate(SitePairName sites, String variable, long weight) {}

  /** A stored pair and its test history. */
  record Row(
      SitePairName sites, long tries, long waits, long lastTry, boolean proved, boolean retired) {}

  private static final String SELECT_ROWS =
      "select site1, site2, tries, waits, last_try, proved_at, retired_at from pair" + OF_VERSION;

  private final Sql sql;

  PairTable(Sql sql) {
    this.sql = sql;
  }

  /** Lists the numbers of tries, so that the database seeks in the index instead of scanning it. */
  private static String urgentBelow(int tries) {
    String list = IntStream.range(0, tries).mapToObj(Integer::toString).collect(joining(", "));
    return " and tries in (" + list + ") and weight >= " + Suspicion.URGENT;
  }

  SortedSet<String> seenSites(VersionKey key) throws SQLException {
    SortedSet<String> sites = new TreeSet<>();
    for (String[] row : sql.texts("select site from seen_site" + OF_VERSION, key)) {
      sites.add(row[0]);
    }
    return sites;
  }

  /** Records sites as seen, and returns those that are new. */
  Set<String> addSeenSites(VersionKey key, Collection<String> sites) throws SQLException {
    List<String> sorted = new ArrayList<>(new TreeSet<>(sites)); // A fixed order avoids deadlocks.
    int[] counts =
        batch(
            "insert into seen_site (program, version, site) values (?, ?, ?) on conflict do nothing",
            sorted,
            site -> new Object[] {key, site});
    Set<String> added = new TreeSet<>();
    for (int i = 0; i < counts.length; i++) {
      if (counts[i] != 0) {
        added.add(sorted.get(i));
      }
    }
    return added;
  }

  /** Adds the pairs that do not exist yet. */
  void add(VersionKey key, List<Candidate> pairs) throws SQLException {
    batch(
        "insert into pair (program, version, site1, site2, variable, weight)"
            + " values (?, ?, ?, ?, ?, ?) on conflict do nothing",
        pairs,
        pair -> new Object[] {key, pair.sites, pair.variable, pair.weight});
  }

  /** Returns all pairs of a version, including retired ones. */
  List<Row> all(VersionKey key) throws SQLException {
    return select("", key);
  }

  /** Returns the pairs that are retired or have been tested. */
  List<Row> retiredOrTried(VersionKey key) throws SQLException {
    return select(" and (retired_at is not null or tries > 0)", key);
  }

  /** Returns the pair to test next, skipping those that other transactions have locked. */
  @Nullable Row next(VersionKey key) throws SQLException {
    Row urgent = first(key, URGENT);
    return urgent != null ? urgent : first(key, "");
  }

  /** Returns the urgent pair to test alone next, or null if all have had enough tries. */
  @Nullable Row nextToTestAlone(VersionKey key) throws SQLException {
    return first(key, WORTH_A_RUN);
  }

  private @Nullable Row first(VersionKey key, String condition) throws SQLException {
    String locking = sql.locksRows() ? " for update skip locked" : "";
    List<Row> rows = select(OPEN + condition + BY_PRIORITY + " limit 1" + locking, key);
    return rows.isEmpty() ? null : rows.get(0);
  }

  /**
   * Returns up to {@code count} pairs near the head of the queue whose variables differ from each
   * other and from that of a pair.
   */
  List<Row> nextOnOtherVariables(VersionKey key, SitePairName chosen, int count)
      throws SQLException {
    List<Row> rows = new ArrayList<>();
    if (count == 0) {
      return rows;
    }
    Set<String> variables = new TreeSet<>();
    variables.add(
        sql.texts("select variable from pair" + OF_VERSION + OF_SITES, key, chosen).get(0)[0]);
    String locking = sql.locksRows() ? " for update skip locked" : "";
    List<String[]> heads = new ArrayList<>(heads(key, URGENT));
    heads.addAll(heads(key, ""));
    for (String[] head : heads) {
      if (rows.size() < count && variables.add(head[2])) {
        rows.addAll(select(OF_SITES + OPEN + locking, key, head[0], head[1]));
      }
    }
    return rows;
  }

  private List<String[]> heads(VersionKey key, String condition) throws SQLException {
    return sql.texts(
        "select site1, site2, variable from pair"
            + OF_VERSION
            + OPEN
            + condition
            + BY_PRIORITY
            + " limit "
            + WINDOW,
        key);
  }

  /** Copies pairs with their history to another version of the program. */
  void copy(VersionKey from, VersionKey to, List<SitePairName> pairs) throws SQLException {
    batch(
        "insert into pair (program, version, site1, site2, variable, weight, tries, waits,"
            + " last_try, proved_at) select program, ?, site1, site2, variable, weight, tries,"
            + " waits, last_try, proved_at from pair"
            + OF_VERSION
            + OF_SITES
            + " on conflict do nothing",
        pairs,
        pair -> new Object[] {to.digest(), from, pair});
  }

  /** Sets the tries and waits of pairs that have not been tested yet. */
  void setHistories(VersionKey key, List<Row> rows) throws SQLException {
    batch(
        "update pair set tries = ?, waits = ?, last_try = ?"
            + OF_VERSION
            + OF_SITES
            + " and tries = 0",
        rows,
        row -> new Object[] {row.tries, row.waits, row.lastTry, key, row.sites});
  }

  void retire(VersionKey key, List<SitePairName> pairs, long now) throws SQLException {
    batch(
        "update pair set retired_at = ?" + OF_VERSION + OF_SITES,
        pairs,
        pair -> new Object[] {now, key, pair});
  }

  void reinstate(VersionKey key, List<SitePairName> pairs) throws SQLException {
    batch(
        "update pair set retired_at = null" + OF_VERSION + OF_SITES,
        pairs,
        pair -> new Object[] {key, pair});
  }

  void reinstateAll(VersionKey key) throws SQLException {
    sql.update(
        "update pair set retired_at = null" + OF_VERSION + " and retired_at is not null", key);
  }

  void countTry(VersionKey key, SitePairName pair, long now) throws SQLException {
    sql.update(
        "update pair set tries = tries + 1, last_try = ?" + OF_VERSION + OF_SITES, now, key, pair);
  }

  /** Undoes {@link #countTry}. The sites may be in either order. */
  void uncountTry(VersionKey key, SitePairName pair) throws SQLException {
    sql.update(
        "update pair set tries = tries - 1"
            + OF_VERSION
            + " and tries > 0 and ((site1 = ? and site2 = ?) or (site1 = ? and site2 = ?))",
        key,
        pair,
        pair.reversed());
  }

  /** Records the result of a run that tested a pair. */
  void recordResult(RunReport report) throws SQLException {
    SitePairName tested = new SitePairName(report.first(), report.second());
    recordResult(report, tested);
    if (!tested.first().equals(tested.second())) {
      recordResult(report, tested.reversed());
    }
    for (SitePairName pair : report.othersProved()) {
      sql.update(
          "update pair set proved_at = coalesce(proved_at, ?)"
              + OF_VERSION
              + " and ((site1 = ? and site2 = ?) or (site1 = ? and site2 = ?))",
          report.ended(),
          VersionKey.of(report),
          pair,
          pair.reversed());
    }
  }

  private void recordResult(RunReport report, SitePairName pair) throws SQLException {
    sql.update(
        "update pair set waits = waits + ?,"
            + " proved_at = case when ? = 1 then coalesce(proved_at, ?) else proved_at end"
            + OF_VERSION
            + OF_SITES,
        report.waits(),
        report.proved() ? 1L : 0L,
        report.ended(),
        VersionKey.of(report),
        pair);
  }

  private List<Row> select(String clauses, VersionKey key, String... values) throws SQLException {
    Object[] parameters = Stream.concat(Stream.of(key), Stream.of(values)).toArray();
    List<Row> rows = new ArrayList<>();
    for (String[] row : sql.texts(SELECT_ROWS + clauses, parameters)) {
      rows.add(
          new Row(
              new SitePairName(row[0], row[1]),
              Long.parseLong(row[2]),
              Long.parseLong(row[3]),
              Long.parseLong(row[4]),
              row[5] != null,
              row[6] != null));
    }
    return rows;
  }

  private <T> int[] batch(String statement, List<T> items, Function<T, Object[]> parameters)
      throws SQLException {
    return sql.batch(statement, items.stream().map(parameters).toList());
  }
}
