package dev.redflag.rows.jdbc;

import java.util.Collections;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a statement may do, including the views, functions and triggers that it leads to.
 *
 * @param names the words of all these texts, in lower case
 * @param function a function that the statement calls, and that is not built in; or empty
 * @param locks whether the statement, one of its views or one of its functions takes locks
 * @param writesInFunction whether one of its functions writes
 * @param isOpaque whether it runs code that the catalog does not show
 * @param obstacle why a rollback may not undo it, as a clause; null if it does
 */
record Reach(
    Set<String> names,
    String function,
    boolean locks,
    boolean writesInFunction,
    boolean firesTrigger,
    boolean isOpaque,
    @Nullable String obstacle) {

  private static final Set<String> SESSION_LOCKS =
      Set.of(
          "get_lock(",
          "pg_advisory_lock(",
          "pg_advisory_lock_shared(",
          "pg_try_advisory_lock(",
          "pg_try_advisory_lock_shared(");

  private static final Set<String> SESSION_UNLOCKS =
      Set.of(
          "release_lock(",
          "release_all_locks(",
          "pg_advisory_unlock(",
          "pg_advisory_unlock_shared(",
          "pg_advisory_unlock_all(");

  /** Returns true if the statement may use a table. */
  boolean mentions(Table table) {
    String name = table.name();
    return isOpaque || names.contains(name) || names.containsAll(Catalog.wordsOf(name));
  }

  /** Returns true if it takes a lock that belongs to the session, and not to the transaction. */
  boolean locksSession() {
    return !Collections.disjoint(names, SESSION_LOCKS);
  }

  boolean unlocksSession() {
    return !Collections.disjoint(names, SESSION_UNLOCKS);
  }
}
