package dev.redflag.rows.memory;

import dev.redflag.rows.jdbc.JdbcGate;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Notices that rehearsed calls change old containers and counters that have no copy, such as those
 * of libraries. Callers have the hooks off. Safe for use by several threads.
 */
final class LibraryChanges {
  private static final Pattern CHANGES =
      Pattern.compile(
          "(add|put|push|offer|insert|remove|poll|retain|replace|clear|merge|compute|set|update"
              + "|accumulate|inc|dec|subtract|adjust|reset|compareAndSet|getAnd|sumThenReset).*");

  /** The packages of the old objects that calls have used, which may have handed out views. */
  private final Set<String> packages = ConcurrentHashMap.newKeySet();

  private final Set<String> changed = ConcurrentHashMap.newKeySet();

  /**
   * Notes a call of a method, given whether its receiver is known to outlive the rehearsed call.
   */
  void onCall(Object target, String method, boolean isOld) {
    Class<?> type = target.getClass();
    if (isOld && type.getClassLoader() != null) {
      packages.add(type.getPackageName());
    }
    // No search finds the counters inside a library's object.
    boolean isCounter =
        CounterCopy.supports(target) || (OldObjects.isAtomic(target) && target instanceof Number);
    boolean mayBeOld =
        isOld || packages.contains(type.getPackageName()) || (isCounter && !packages.isEmpty());
    if (mayBeOld
        && !changed.contains(type.getName())
        && CHANGES.matcher(method).matches()
        && !JdbcGate.isInOneTimeCode()) {
      changed.add(type.getName());
    }
  }

  /** Returns the names of the changed objects' classes. */
  Set<String> changed() {
    return new TreeSet<>(changed);
  }
}
