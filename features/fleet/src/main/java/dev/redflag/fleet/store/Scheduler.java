package dev.redflag.fleet.store;

import dev.redflag.fleet.Assignment;
import dev.redflag.fleet.RunReport.Kind;
import dev.redflag.fleet.SitePairName;
import dev.redflag.fleet.Version;
import dev.redflag.fleet.store.PairTable.Row;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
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

  static PendingAssignment assign(Tables tables, Version version, long now, int maxPairs)
      throws SQLException {
    VersionKey key = VersionKey.of(version);
    if (tables.versions().tryInsert(key, now)) {
      new Inheritance(tables, version).inheritUnchanged(now);
    } else {
      tables.pairs().reinstateAll(key); // A newer version may have retired them.
    }
    String run = UUID.randomUUID().toString();
    boolean hasPairs = tables.versions().hasStaticPairs(key);
    long chases = tables.runs().countTestsSinceObservation(key, now, Policy.CHASES_BETWEEN);
    Kind kind =
        Policy.choose(
            hasPairs, tables.runs().countObservations(key, Policy.FIRST_OBSERVATIONS), chases);
    Row alone =
        (kind == Kind.CHASE && Policy.isFocused(chases))
            ? tables.pairs().nextToTestAlone(key)
            : null;
    Row next = (kind == Kind.CHASE && alone == null) ? tables.pairs().next(key) : alone;
    if (next != null) {
      tables.pairs().countTry(key, next.sites(), now);
      SitePairName sites = inTurn(next);
      List<SitePairName> others = new ArrayList<>();
      int more = alone == null ? maxPairs - 1 : 0;
      for (Row other : tables.pairs().nextOnOtherVariables(key, next.sites(), more)) {
        tables.pairs().countTry(key, other.sites(), now);
        others.add(inTurn(other));
      }
      tables.runs().insert(run, key, Kind.CHASE, sites, now);
      return () -> new Assignment.Chase(run, sites.first(), sites.second(), !hasPairs, others);
    }
    String pairs = hasPairs ? tables.versions().staticPairs(key) : null;
    if (pairs != null) {
      tables.runs().insert(run, key, Kind.OBSERVE, null, now);
      SortedSet<String> seen = tables.pairs().seenSites(key);
      boolean escape = seen.isEmpty() || !Candidates.observesCheaply(tables, key);
      return () ->
          new Assignment.Observe(
              run, Candidates.withoutLocks(Candidates.parse(pairs)), seen, escape);
    }
    tables.runs().insert(run, key, Kind.IDLE, null, now);
    return () -> new Assignment.Idle(run, true);
  }

  /** Threads pause at the two sites of a pair in alternate runs. */
  private static SitePairName inTurn(Row pair) {
    return pair.tries() % 2 == 1 ? pair.sites().reversed() : pair.sites();
  }

  /** Deletes a run that has not ended, and undoes the tries of its pairs. */
  static void withdraw(Tables tables, Assignment assignment) throws SQLException {
    String run = assignment.run();
    RunTable.Pending pending = tables.runs().findPending(run);
    if (pending == null) {
      return;
    }
    if (pending.pair() != null) {
      tables.pairs().uncountTry(pending.version(), pending.pair());
    }
    if (assignment instanceof Assignment.Chase chase) {
      for (SitePairName other : chase.others()) {
        tables.pairs().uncountTry(pending.version(), other);
      }
    }
    tables.runs().delete(run);
  }
}
