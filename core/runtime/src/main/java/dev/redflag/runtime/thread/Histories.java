package dev.redflag.runtime.thread;

import dev.redflag.runtime.clock.Epoch;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the histories of threads beyond their lives, so that a report can describe the earlier
 * access of a race. {@link Threads} makes all changes under its lock. Lookups take no lock.
 */
@NullMarked
public final class Histories {
  /** The number of ended threads whose stack traces are kept. */
  private static final int ENDED_KEPT = 1 << 12;

  /** The histories of the threads that ended last, as a ring. */
  private static final @Nullable History[] ENDED = new History[ENDED_KEPT];

  private static int endedCount;

  /** The newest history of each thread id. The array is replaced when it is full. */
  private static volatile @Nullable History[] byThreadId = new History[64];

  private Histories() {}

  /** Returns the history of the thread that made an access, unless it has been discarded. */
  public static @Nullable History find(long word) {
    @Nullable History[] all = byThreadId;
    int id = Epoch.thread(word);
    History history = id < all.length ? all[id] : null;
    while (history != null && history.firstClock > Epoch.clock(word)) {
      history = history.previous;
    }
    return history;
  }

  /** Registers and returns the continuation of a thread's history under a newly assigned id. */
  static History register(History old, int id, int firstClock) {
    @Nullable History[] all = byThreadId;
    if (id >= all.length) {
      History[] longer = Arrays.copyOf(all, Math.max(all.length << 1, id + 1));
      all = longer;
      byThreadId = longer;
    }
    History before = all[id];
    History renewed =
        old.renewed(firstClock, before == null || before.previous == null ? before : before.cut());
    all[id] = renewed;
    return renewed;
  }

  /** Trims the history of an ended thread, and drops the stack traces of the oldest one. */
  static void retire(History history) {
    history.ended();
    int i = endedCount++ & (ENDED_KEPT - 1);
    History oldest = ENDED[i];
    if (oldest != null) {
      oldest.forget();
    }
    ENDED[i] = history;
  }
}
