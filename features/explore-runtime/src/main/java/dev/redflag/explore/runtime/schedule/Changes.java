package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.RecentObjects;
import org.jspecify.annotations.Nullable;

/**
 * Notices what may bring a loop closer to its end. A loop that only passes the same few values
 * around, or counts its attempts where nothing reads the count, changes nothing in this sense.
 *
 * <p>The thread that has the turn calls these methods without a lock. A lost update from another
 * thread is harmless. Values are compared only while {@link Progress} has seen no change for a
 * while, so most stores cost one read.
 */
public final class Changes {
  private static final int CAPACITY = 64;

  private static final long[] NUMBERS = new long[CAPACITY];
  private static int nextNumber;
  private static RecentObjects objects = new RecentObjects(CAPACITY);
  private static RecentObjects counters = new RecentObjects(CAPACITY);
  private static boolean watching;
  private static boolean appended;

  private Changes() {}

  /** Forgets the values of an earlier schedule. */
  static void reset() {
    for (int i = 0; i < CAPACITY; i++) {
      NUMBERS[i] = 0;
    }
    nextNumber = 0;
    objects = new RecentObjects(CAPACITY);
    counters = new RecentObjects(CAPACITY);
    watching = false;
  }

  static void watch(boolean on) {
    watching = on;
    appended = false;
  }

  /** Notes that the program adds text to a buffer or a stream, which does not count as progress. */
  public static void onAppend() {
    appended = true;
  }

  /** Returns true if nothing has made progress for a while, and this step has added no text. */
  public static boolean isStill() {
    return watching && !appended;
  }

  /** Returns true if the other methods of this class have any effect now. */
  public static boolean isWatching() {
    return watching;
  }

  /** Notes a number that the program stores. */
  public static void onStore(long value) {
    for (int i = 0; watching && i < CAPACITY; i++) {
      if (NUMBERS[i] == value) {
        return;
      }
    }
    if (watching) {
      NUMBERS[nextNumber] = value;
      nextNumber = (nextNumber + 1) % CAPACITY;
      count();
    }
  }

  /** Notes a reference that the program stores. */
  public static void onStore(@Nullable Object value) {
    if (watching && value != null && objects.find(value) == null) {
      objects.add(value);
      count();
    }
  }

  /**
   * Notes the use of a variable. An increment counts only once its variable is read as well.
   *
   * @param variable the interned name of a field, or the receiver of a call
   * @param increments whether the use is an increment whose result is discarded
   */
  public static void onUse(Object variable, boolean increments) {
    if (!watching) {
      return;
    }
    boolean isCounter = counters.find(variable) != null;
    if (increments && !isCounter) {
      counters.add(variable);
      count();
    } else if (!increments && isCounter) {
      count();
    }
  }

  private static void count() {
    watching = false;
    Progress.count();
  }
}
