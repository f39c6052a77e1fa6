package dev.redflag.fleet.store;

import dev.redflag.fleet.Assignment;
import dev.redflag.fleet.RunReport.Kind;
import dev.redflag.fleet.Version;
import dev.redflag.fleet.store.PairTable.Row;
import dev.redflag.fleet.store.PairTable.Sites;
import java.sql.SQLException;
import java.util.SortedSet;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Assigns a task to each new run. */
@NullMarked
final class Scheduler {
  /** An assignment whose pairs are parsed after the transaction, so that others need not wait. */
  interface PendingAssignment {
    Assignment complete() throws SQLException;
  }

  private Scheduler() {}

  static PendingAssignment assign(Tables tables, Version version, long now) throws SQLException {
    VersionKey key = VersionKey.of(version);
    if (tables.versions().tryInsert(key, now)) {
      new Inheritance(tables, version).inheritUnchanged(now);
    } else {
      tables.pairs().reinstateAll(key); // A newer version may have retired them.
    }
    String run = UUID.randomUUID().toString();
    boolean hasPairs = tables.versions().hasStaticPairs(key);
    Kind kind =
        Policy.choose(
            hasPairs,
            tables.runs().countObservations(key, Policy.FIRST_OBSERVATIONS),
            tables.runs().countTestsSinceObservation(key, now, Policy.CHASES_BETWEEN));
    Row next = kind == Kind.CHASE ? tables.pairs().next(key) : null;
    if (next != null) {
      tables.pairs().countTry(key, next.sites(), now);
      Sites sites = next.tries() % 2 == 1 ? next.sites().reversed() : next.sites();
      tables.runs().insert(run, key, Kind.CHASE, sites, now);
      return () -> new Assignment.Chase(run, sites.first(), sites.second(), !hasPairs);
    }
    String pairs = hasPairs ? tables.versions().staticPairs(key) : null;
    if (pairs != null) {
      tables.runs().insert(run, key, Kind.OBSERVE, null, now);
      SortedSet<String> seen = tables.pairs().seenSites(key);
      return () -> new Assignment.Observe(run, Candidates.parse(pairs), seen);
    }
    tables.runs().insert(run, key, Kind.IDLE, null, now);
    return () -> new Assignment.Idle(run, true);
  }

  /** Deletes a run that has not ended, and undoes the try of its pair. */
  static void withdraw(Tables tables, String run) throws SQLException {
    RunTable.Pending pending = tables.runs().findPending(run);
    if (pending == null) {
      return;
    }
    if (pending.pair() != null) {
      tables.pairs().uncountTry(pending.version(), pending.pair());
    }
    tables.runs().delete(run);
  }
}
