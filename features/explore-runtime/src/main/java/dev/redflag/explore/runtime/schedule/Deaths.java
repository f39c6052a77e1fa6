package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.SchedulerLock;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The threads that have ended in the model. Their last hook runs while they are still alive, so a
 * thread that could observe the difference first waits for their real end.
 */
public final class Deaths {
  /** Bounds the list while no schedule runs. */
  private static final int MAX_THREADS = 4_096;

  /** Guarded by the {@link SchedulerLock}. */
  private static final List<Ended> ENDED = new ArrayList<>();

  /** The number of threads at the list's start that are known to be dead. */
  private static int dead;

  /** A thread that the program may drop, and the clock that a join of it would acquire. */
  private record Ended(WeakReference<Thread> thread, @Nullable SyncObject clock) {}

  private Deaths() {}

  /**
   * Adds a thread. The caller holds the scheduler's lock.
   *
   * @param clock what the detector has recorded for the thread's end
   */
  public static void add(Thread thread, @Nullable SyncObject clock) {
    if (ENDED.size() == MAX_THREADS) {
      ENDED.subList(0, MAX_THREADS / 2).clear();
      dead = Math.max(0, dead - MAX_THREADS / 2);
    }
    ENDED.add(new Ended(new WeakReference<>(thread), clock));
  }

  /**
   * Returns true if a thread has ended in the model and may be alive. The caller holds the lock.
   */
  public static boolean isDying(Thread thread) {
    for (int i = ENDED.size() - 1; i >= dead; i--) {
      if (ENDED.get(i).thread.get() == thread) {
        return true;
      }
    }
    return false;
  }

  /** Returns true if a thread has ended in the model and may be alive. The caller holds no lock. */
  public static boolean hasEnded(Thread thread) {
    SchedulerLock.lock();
    try {
      return isDying(thread);
    } finally {
      SchedulerLock.unlock();
    }
  }

  /** Waits for the real end of all these threads. This creates no happens-before edge. */
  public static void await() {
    Ended[] dying;
    SchedulerLock.lock();
    try {
      if (dead == ENDED.size()) {
        return;
      }
      dying = ENDED.subList(dead, ENDED.size()).toArray(new Ended[0]);
      dead = ENDED.size();
    } finally {
      SchedulerLock.unlock();
    }
    for (Ended ended : dying) {
      Thread thread = ended.thread.get();
      if (thread != null) {
        await(thread, 0);
      }
    }
  }

  /**
   * Waits for the real end of a thread. This creates no happens-before edge.
   *
   * @param millis the longest wait, or 0 for no limit
   */
  static void await(Thread thread, long millis) {
    ThreadState state = Threads.current();
    boolean outer = state.enterRuntime();
    boolean interrupted = false;
    try {
      long end = System.nanoTime() + millis * VirtualClock.NANOS_PER_MILLI;
      while (thread.isAlive() && (millis == 0 || System.nanoTime() - end < 0)) {
        try {
          thread.join(millis);
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } finally {
      state.inRuntime = outer;
    }
    if (interrupted) {
      Handover.setInterrupted();
    }
  }

  /** Orders the current thread after all these threads, as a join does, and forgets them. */
  static void joinAll() {
    await();
    Ended[] ended;
    SchedulerLock.lock();
    try {
      ended = ENDED.toArray(new Ended[0]);
      ENDED.clear();
      dead = 0;
    } finally {
      SchedulerLock.unlock();
    }
    for (Ended one : ended) {
      Thread thread = one.thread.get();
      if (thread != null && thread.isAlive()) { // The rule for a false result creates the edge.
        await(thread, 0);
      } else if (thread == null && one.clock != null) {
        Detectors.installed().join(Threads.current(), one.clock);
      }
    }
  }
}
