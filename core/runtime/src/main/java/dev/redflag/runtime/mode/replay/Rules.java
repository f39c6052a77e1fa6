package dev.redflag.runtime.mode.replay;

import java.util.Set;

/**
 * Where the threads of a schedule stop, and what counts as a failure. A replay uses the same rules.
 *
 * @param endlessAfter the number of steps without a new point after which a schedule is endless
 * @param mustEnd the {@linkplain #keyOf keys} of the threads that a test must not leave blocked
 * @param tolerated the classes of uncaught exceptions that are not failures, or {@link #ANY}
 * @param jdkPoints whether threads also stop where the JDK forks a task or grows a concurrent map
 * @param carriers the number of carriers of virtual threads, or 0 for no limit
 * @param weakMemory whether reads may be stale
 */
public record Rules(
    Granularity granularity,
    long endlessAfter,
    Set<String> mustEnd,
    Set<String> tolerated,
    boolean jdkPoints,
    int carriers,
    boolean weakMemory) {
  /** Creates rules without points in the JDK, a limit on carriers, or stale reads. */
  public Rules(
      Granularity granularity, long endlessAfter, Set<String> mustEnd, Set<String> tolerated) {
    this(granularity, endlessAfter, mustEnd, tolerated, false, 0, false);
  }

  /** Returns these rules with other points. */
  public Rules with(Granularity other) {
    return new Rules(other, endlessAfter, mustEnd, tolerated, jdkPoints, carriers, weakMemory);
  }

  /** Stands for every class of exceptions. */
  public static final String ANY = "*";

  /** The points at which threads stop. */
  public enum Granularity {
    /** All points, also those in the test frameworks and tools that project code calls. */
    DEEP,
    /** The points in the project and its libraries. */
    FINE,
    /** The points in project code, and the first point of each call that it makes. */
    COARSE,
    /** The points that schedule files of version 1 know. */
    VERSION_1
  }

  /** Returns true if an uncaught exception of this class is not a failure. */
  public boolean tolerates(String type) {
    return tolerated.contains(type) || tolerated.contains(ANY);
  }

  /**
   * Returns what identifies a thread across schedules: its id, and a hash of the stem of its name.
   * Schedule files hold the key, and a name may hold a secret.
   */
  public static String keyOf(String id, Thread thread) {
    return id + '#' + Integer.toHexString(stemOf(thread.getName()).hashCode());
  }

  /** Returns true if a test must not leave a thread blocked. Older files hold the stem itself. */
  public boolean requiresEndOf(String id, Thread thread) {
    return mustEnd.contains(keyOf(id, thread))
        || mustEnd.contains(id + ':' + stemOf(thread.getName()));
  }

  /** Returns a thread's name without the parts that differ between runs. */
  public static String stemOf(String name) {
    int end = 0;
    while (end < name.length() && !Character.isDigit(name.charAt(end))) {
      end++;
    }
    return name.substring(0, end).strip();
  }
}
