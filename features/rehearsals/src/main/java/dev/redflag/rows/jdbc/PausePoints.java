package dev.redflag.rows.jdbc;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The places at which a call could pause: before each lock that follows a query, unless it has
 * locked rows that the other call may need. All iterations of a loop are one place.
 */
final class PausePoints {
  private final int chosen;
  private final Set<String> seen = new HashSet<>();

  /** For each place at which the call could not pause, the conditions of the locks that it held. */
  private final List<Set<String>> locked = new ArrayList<>();

  /** The indices of the places at which the call had no uncommitted write. */
  final BitSet betweenTransactions = new BitSet();

  private int count;
  private boolean hasRead;

  /** Creates the places of one call, given the index of the one at which it pauses. */
  PausePoints(int chosen) {
    this.chosen = chosen;
  }

  void onRead() {
    hasRead = true;
  }

  /** Notes that the call is about to take a lock, and returns true if it is to pause first. */
  boolean tryPause(Sql sql, List<HeldLocks> held) {
    boolean isNew = hasRead && seen.add(sql.shape());
    hasRead = false;
    if (isNew && !held.stream().allMatch(HeldLocks::hasOnlyNewRows)) {
      locked.add(
          held.stream().flatMap(locks -> locks.conditions.stream()).collect(Collectors.toSet()));
      return false;
    }
    if (!isNew) {
      return false;
    }
    betweenTransactions.set(count, held.isEmpty());
    return count++ == chosen;
  }

  int count() {
    return count;
  }

  boolean hasPaused() {
    return chosen >= 0 && count > chosen;
  }

  /** Returns true if another call would wait wherever this one could not pause. */
  boolean excludes(Set<String> conditionsOfOther) {
    return locked.stream().noneMatch(held -> Collections.disjoint(held, conditionsOfOther));
  }
}
