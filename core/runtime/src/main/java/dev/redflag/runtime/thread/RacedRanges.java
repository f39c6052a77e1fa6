package dev.redflag.runtime.thread;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.shadow.TableShadow;
import org.jspecify.annotations.NullMarked;

/**
 * The {@link CheckedRanges} of arrays that have raced. Each range belongs to one site, so another
 * site still reports its own race. A range ends with the thread's epoch, and with the next racing
 * write to its array, because the site could then race with another one.
 */
@NullMarked
public final class RacedRanges {
  /*
   * The table is direct-mapped by array and site. Each entry has three words:
   *
   *   array:   | racing writes (32) | is a write (1) | identity hash (31) |
   *   access:  | site (22)          | epoch (42)                          |
   *   range:   | first element (32) | end (32)                            |
   */
  private static final int SLOTS = 256;
  private static final int WORDS = 3;
  private static final long WRITE = 1L << 31;

  /** A thread's first accesses to raced arrays are all checked, for their counts and traces. */
  static final int FIRST_DELAY = 2_048;

  private RacedRanges() {}

  /**
   * Returns the key of an array's ranges. Take it before the accesses are checked, so that a racing
   * write during the check ends their range.
   *
   * @param write the kind of the accesses, because one call of the JDK can both read and write
   */
  public static long keyOf(TableShadow shadow, boolean write) {
    return ((long) shadow.racingWrites << Integer.SIZE) | (write ? WRITE : 0) | shadow.hash();
  }

  /** Returns whether the site's accesses from {@code from} to before {@code to} are repetitions. */
  public static boolean contains(ThreadState t, long key, int site, int from, int to) {
    long[] table = t.racedRanges;
    int entry = entry(key, site);
    return table != null
        && matches(table, entry, key, Epoch.at(t.epoch, site))
        && from >= start(table[entry + 2])
        && to <= end(table[entry + 2]);
  }

  /** Adds a range of elements whose accesses at the site the thread has just checked. */
  public static void add(ThreadState t, long key, int site, int from, int to) {
    if (!t.epochUsed || from >= to) {
      return; // In the first case, the next release may not change the epoch.
    }
    long[] table = t.racedRanges;
    if (table == null) {
      t.racedAccesses += Math.min(to - from, FIRST_DELAY);
      if (t.racedAccesses >= FIRST_DELAY) {
        t.racedRanges = new long[SLOTS * WORDS];
      }
      return;
    }
    int entry = entry(key, site);
    long access = Epoch.at(t.epoch, site);
    long known = table[entry + 2];
    boolean touches =
        matches(table, entry, key, access) && from <= end(known) && start(known) <= to;
    long start = touches ? Math.min(from, start(known)) : from;
    long range = (start << Integer.SIZE) | (touches ? Math.max(to, end(known)) : to);
    table[entry] = key;
    table[entry + 1] = access;
    table[entry + 2] = range;
  }

  private static boolean matches(long[] table, int entry, long key, long access) {
    return table[entry] == key && table[entry + 1] == access;
  }

  private static int entry(long key, int site) {
    return (((int) key + site) & (SLOTS - 1)) * WORDS;
  }

  private static int start(long range) {
    return (int) (range >>> Integer.SIZE);
  }

  private static int end(long range) {
    return (int) range;
  }
}
