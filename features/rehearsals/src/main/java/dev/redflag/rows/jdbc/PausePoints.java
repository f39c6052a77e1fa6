package dev.redflag.rows.jdbc;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The places at which a call could pause: before each lock that follows a query, unless it has
 * locked rows that the other call may need. All iterations of a loop are one place.
 *
 * <p>The database or a version check may refuse a write only because its transaction has read the
 * row once more. So the call can also pause before that whole transaction.
 */
final class PausePoints {
  /**
   * Where a call pauses.
   *
   * @param index counts the places before locks, or else the transactions that follow a query
   */
  record Place(int index, boolean isBeforeTransaction) {
    static final Place NONE = new Place(-1, false);

    static Place beforeLock(int index) {
      return new Place(index, false);
    }
  }

  private final Place chosen;
  private final Set<String> seen = new HashSet<>();

  /** For each place at which the call could not pause, the conditions of the locks that it held. */
  private final List<Set<String>> locked = new ArrayList<>();

  /** The indices of the places at which the call had no uncommitted write. */
  final BitSet betweenTransactions = new BitSet();

  private int count;
  private int transactions;
  private boolean hasRead;
  private boolean hasEverRead;
  private boolean hasPaused;
  private @Nullable Place alternative;

  /** Creates the places of one call, given the one at which it pauses. */
  PausePoints(Place chosen) {
    this.chosen = chosen;
  }

  void onRead() {
    hasRead = true;
    hasEverRead = true;
  }

  /**
   * Returns the place before a transaction that begins with a query, if a query has preceded it.
   */
  @Nullable Place onTransaction() {
    return hasEverRead ? new Place(transactions++, true) : null;
  }

  /** Returns true if the call is to pause at a place that it has reached. */
  boolean tryPause(@Nullable Place place) {
    boolean pauses = chosen.equals(place);
    hasPaused |= pauses;
    return pauses;
  }

  /**
   * Notes that the call is about to take a lock, and returns true if it is to pause first.
   *
   * @param start the place before the transaction of the lock, if there is one
   */
  boolean tryPause(Sql sql, List<HeldLocks> held, @Nullable Place start) {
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
    boolean pauses = tryPause(Place.beforeLock(count++));
    alternative = pauses ? start : alternative;
    return pauses;
  }

  /** Returns the place before the transaction in which the call has paused, if there is one. */
  @Nullable Place alternative() {
    return alternative;
  }

  int count() {
    return count;
  }

  boolean hasPaused() {
    return hasPaused;
  }

  /** Returns true if another call would wait wherever this one could not pause. */
  boolean excludes(Set<String> conditionsOfOther) {
    return locked.stream().noneMatch(held -> Collections.disjoint(held, conditionsOfOther));
  }
}
