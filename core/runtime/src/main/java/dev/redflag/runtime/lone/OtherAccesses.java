package dev.redflag.runtime.lone;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;

/**
 * Finds out whether all recorded accesses happen before a thread's present. None of them can then
 * race with that thread, so it need not look for a history.
 */
final class OtherAccesses {
  /** By thread id, the clock of the last access of the threads that have ended. */
  private static final int[] ENDED = new int[4_096];

  private OtherAccesses() {}

  /** Notes that the current thread ends. */
  static void onEnd(ThreadState t) {
    long last = t.lastUsedEpoch();
    if (last != Epoch.NONE && t.number < ENDED.length) {
      ENDED[t.number] = Epoch.clock(last);
    }
  }

  /**
   * Returns true if every access that another thread has recorded happens before this thread. The
   * other threads must be idle.
   */
  static boolean allHappenBefore(ThreadState t) {
    int ids = Threads.numbers();
    if (ids > ENDED.length || Threads.exhaustedNumbers() > 0) {
      return false;
    }
    for (ThreadState other : Threads.all()) {
      if (!t.knows(other.lastUsedEpoch())) {
        return false;
      }
    }
    for (int id = 0; id < ids; id++) {
      if (!t.knows(Epoch.of(id, ENDED[id]))) {
        return false;
      }
    }
    return true;
  }
}
