package dev.redflag.fleet.store;

import dev.redflag.fleet.Assignment;
import dev.redflag.fleet.FleetStatus;
import dev.redflag.fleet.RunReport;
import dev.redflag.fleet.StoreAddress;
import dev.redflag.fleet.StoreException;
import dev.redflag.fleet.Version;
import dev.redflag.pairs.file.Pairs;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The runs, pairs and findings of a fleet, in a file or in PostgreSQL. Many JVMs can use a store
 * concurrently. Each change is one transaction, so nothing that was acknowledged is lost and
 * nothing is counted twice. All times are milliseconds since 1970.
 */
@NullMarked
public final class Store implements AutoCloseable {
  private final Database database;

  private Store(Database database) {
    this.database = database;
  }

  /** Opens a store, and creates or upgrades its tables if necessary. */
  public static Store open(StoreAddress address) throws StoreException {
    return new Store(Database.open(address));
  }

  /** Opens an existing store. It needs no write permission and writes nothing. */
  public static Store openToRead(StoreAddress address) throws StoreException {
    return new Store(Database.openToRead(address));
  }

  /**
   * Assigns a task to a new run. A new version inherits what is known about the unchanged classes
   * of its predecessor. A version that runs again gets its retired pairs back.
   */
  public Assignment assign(Version version, long now) throws StoreException {
    return assign(version, now, 1);
  }

  /** Assigns a task that tests as many pairs as a run of the fleet does. */
  public Assignment assignSeveralPairs(Version version, long now) throws StoreException {
    return assign(version, now, Policy.PAIRS_PER_RUN);
  }

  /** Assigns a task that tests up to {@code maxPairs} pairs, each on another variable. */
  public Assignment assign(Version version, long now, int maxPairs) throws StoreException {
    Scheduler.PendingAssignment pending =
        database.query(tables -> Scheduler.assign(tables, version, now, maxPairs));
    try {
      return pending.complete();
    } catch (SQLException e) {
      throw database.explain(e);
    }
  }

  /** Cancels an assignment that no run will carry out. */
  public void withdraw(Assignment assignment) throws StoreException {
    database.update(tables -> Scheduler.withdraw(tables, assignment));
  }

  /** Records the result of a run, and returns false if it was recorded before. */
  public boolean report(RunReport report) throws StoreException {
    VersionKey key = VersionKey.of(report);
    // The pairs are read first, so that the transaction that blocks other runs stays short.
    Pairs known =
        report.seen().isEmpty()
            ? null
            : database.query(tables -> Candidates.readStaticPairs(tables, key)).orElse(null);
    return database.query(
        tables -> {
          if (!tables.runs().tryEnd(report)) {
            return false;
          }
          if (report.first() != null) {
            tables.pairs().recordResult(report);
          }
          tables.findings().add(report);
          if (!report.seen().isEmpty()) {
            Candidates.addSeenSites(tables, key, report, known);
          }
          return true;
        });
  }

  /** Whether the store has no static pairs for a version. */
  public boolean lacksPairs(Version version) throws StoreException {
    return database.query(tables -> !tables.versions().hasStaticPairs(VersionKey.of(version)));
  }

  /**
   * Stores the static pairs of a version. Sites in changed classes inherit from the previous
   * version if their anchors match.
   *
   * @param anchors for each site name, a description that survives changes elsewhere in its class
   */
  public void addStaticPairs(Version version, Pairs pairs, Map<String, String> anchors, long now)
      throws StoreException {
    String text = Candidates.format(pairs);
    database.update(
        tables -> {
          tables.versions().tryInsert(VersionKey.of(version), now);
          Candidates.addStaticPairs(tables, version, pairs, text, anchors);
        });
  }

  /** Returns the status of each version, with the newest of each program first. */
  public List<FleetStatus> status() throws StoreException {
    return database.query(
        tables -> {
          List<FleetStatus> all = new ArrayList<>();
          for (VersionKey key : tables.versions().all()) {
            all.add(tables.statistics().status(key));
          }
          return all;
        });
  }

  /** Returns one JSON report per finding of a program, or of all programs if it is null. */
  public List<String> findings(@Nullable String program) throws StoreException {
    return database.query(tables -> tables.findings().contents(program));
  }

  /**
   * Deletes the runs that were assigned before a time, and the older versions that are left without
   * runs, with their pairs. Findings are kept.
   *
   * @return the numbers of deleted runs and versions
   */
  public long[] forget(long before) throws StoreException {
    return database.query(
        tables ->
            new long[] {
              tables.runs().deleteBefore(before), tables.versions().deleteUnused(before)
            });
  }

  /** Frees the connection for other JVMs. The next transaction connects again. */
  void disconnect() {
    database.close();
  }

  @Override
  public void close() {
    database.close();
  }
}
