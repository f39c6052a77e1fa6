package dev.redflag.fleet.store;

import static dev.redflag.fleet.store.VersionKey.OF_VERSION;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The statements for program versions, their static pairs and their class digests. */
@NullMarked
final class VersionTable {
  private final Sql sql;

  VersionTable(Sql sql) {
    this.sql = sql;
  }

  /** Inserts a version, and returns false if it exists already. */
  boolean tryInsert(VersionKey key, long now) throws SQLException {
    String insert =
        "insert into program_version (program, version, first_seen) values (?, ?, ?)"
            + " on conflict do nothing";
    return sql.update(insert, key, now) > 0;
  }

  /** Returns all versions, with the newest of each program first. */
  List<VersionKey> all() throws SQLException {
    return keys(
        sql.texts(
            "select program, version from program_version order by program, first_seen desc, version"));
  }

  /**
   * Finds the newest other version of the program. Versions with pairs are preferred, because a
   * mistyped command also creates a version.
   */
  @Nullable VersionKey findPredecessor(VersionKey key) throws SQLException {
    String digest =
        firstText(
            "select version from program_version v where program = ? and version <> ?"
                + " order by case when static_pairs is not null or exists (select 1 from pair p"
                + " where p.program = v.program and p.version = v.version) then 0 else 1 end,"
                + " first_seen desc, version limit 1",
            key);
    return digest == null ? null : new VersionKey(key.program(), digest);
  }

  void setPredecessor(VersionKey key, VersionKey predecessor) throws SQLException {
    sql.update("update program_version set taken_from = ?" + OF_VERSION, predecessor.digest(), key);
  }

  /** Returns the version from which a version inherited its pairs. */
  @Nullable VersionKey predecessor(VersionKey key) throws SQLException {
    String digest = firstText("select taken_from from program_version" + OF_VERSION, key);
    return digest == null ? null : new VersionKey(key.program(), digest);
  }

  boolean hasStaticPairs(VersionKey key) throws SQLException {
    String count =
        "select count(*) from program_version" + OF_VERSION + " and static_pairs is not null";
    return sql.number(count, key) > 0;
  }

  /** Returns the static pairs in the format of a pairs file. */
  @Nullable String staticPairs(VersionKey key) throws SQLException {
    return firstText("select static_pairs from program_version" + OF_VERSION, key);
  }

  void setStaticPairs(VersionKey key, String text, long count, Map<String, String> anchors)
      throws SQLException {
    StringBuilder lines = new StringBuilder();
    new TreeMap<>(anchors)
        .forEach((site, anchor) -> lines.append(site).append('\t').append(anchor).append('\n'));
    sql.update(
        "update program_version set static_pairs = ?, static_pair_count = ?, anchors = ?"
            + OF_VERSION,
        text,
        count,
        lines.toString(),
        key);
  }

  /** Returns the anchors by site name. The map is empty if they are unknown. */
  Map<String, String> anchors(VersionKey key) throws SQLException {
    Map<String, String> anchors = new HashMap<>();
    String text = firstText("select anchors from program_version" + OF_VERSION, key);
    if (text != null) {
      text.lines()
          .map(line -> line.split("\t", 2))
          .forEach(parts -> anchors.put(parts[0], parts[1]));
    }
    return anchors;
  }

  /** Returns the digests by class name. */
  Map<String, Long> classDigests(VersionKey key) throws SQLException {
    Map<String, Long> digests = new HashMap<>();
    for (String[] row :
        sql.texts("select class_name, digest from class_digest" + OF_VERSION, key)) {
      digests.put(row[0], Long.valueOf(row[1]));
    }
    return digests;
  }

  void addClassDigest(VersionKey key, String className, long digest) throws SQLException {
    sql.update(
        "insert into class_digest (program, version, class_name, digest) values (?, ?, ?, ?)"
            + " on conflict do nothing",
        key,
        className,
        digest);
  }

  /**
   * Serializes the transactions that add seen sites to a version. If two of them each added one
   * site of a pair concurrently, neither would add the pair.
   */
  void lock(VersionKey key) throws SQLException {
    if (sql.locksRows()) {
      sql.texts("select 1 from program_version" + OF_VERSION + " for update", key);
    }
  }

  /** Deletes the versions that are older than a time and have no runs, and returns their number. */
  long deleteUnused(long before) throws SQLException {
    List<VersionKey> unused =
        keys(
            sql.texts(
                "select program, version from program_version v where first_seen < ? and not exists"
                    + " (select 1 from run r where r.program = v.program and r.version = v.version)",
                before));
    for (VersionKey key : unused) {
      for (String table : List.of("pair", "seen_site", "class_digest", "program_version")) {
        sql.update("delete from " + table + OF_VERSION, key);
      }
    }
    return unused.size();
  }

  private @Nullable String firstText(String query, VersionKey key) throws SQLException {
    List<String[]> rows = sql.texts(query, key);
    return rows.isEmpty() ? null : rows.get(0)[0];
  }

  private static List<VersionKey> keys(List<String[]> rows) {
    return rows.stream().map(row -> new VersionKey(row[0], row[1])).toList();
  }
}
