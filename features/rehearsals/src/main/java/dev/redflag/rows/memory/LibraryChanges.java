package dev.redflag.rows.memory;

import dev.redflag.rows.jdbc.JdbcGate;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Recognizes the calls that would change old containers and counters that have no copy, such as
 * those of libraries. Callers have the hooks off. Safe for use by several threads.
 */
final class LibraryChanges {
  private static final Pattern CHANGES =
      Pattern.compile(
          "(add|put|forcePut|push|pop|drain|offer|insert|remove|poll|retain|replace|clear|merge|compute|set|update"
              + "|accumulate|inc|dec|subtract|adjust|reset|compareAndSet|getAnd|sumThenReset).*");

  /** The packages of the old objects that calls have used, which may have handed out views. */
  private final Set<String> packages = ConcurrentHashMap.newKeySet();

  /** Notes that a call uses a library's object which outlives it. */
  void onUseOfOld(Object target) {
    if (target.getClass().getClassLoader() != null) {
      packages.add(target.getClass().getPackageName());
    }
  }

  /**
   * Returns true if a method may change its receiver for good, given whether that is known to be
   * old.
   */
  boolean mayChange(Object target, String method, boolean isOld) {
    Class<?> type = target.getClass();
    // No search finds the counters inside a library's object.
    boolean isCounter =
        CounterCopy.supports(target) || (OldObjects.isAtomic(target) && target instanceof Number);
    boolean mayBeOld =
        isOld || packages.contains(type.getPackageName()) || (isCounter && !packages.isEmpty());
    return mayBeOld && CHANGES.matcher(method).matches() && !JdbcGate.isInOneTimeCode();
  }
}
