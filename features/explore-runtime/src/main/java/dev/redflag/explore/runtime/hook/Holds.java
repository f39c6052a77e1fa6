package dev.redflag.explore.runtime.hook;

import dev.redflag.explore.runtime.schedule.ScheduleAborted;
import dev.redflag.runtime.mode.pause.ThreadMethods;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;

/**
 * Lets Redflag's own code hold a program thread back. Under the scheduler, the thread gives up its
 * turn and waits in virtual time. Any other thread waits in real time. Callers have the detector's
 * hooks off and own the monitor, and no happens-before edge results.
 */
public final class Holds {
  private Holds() {}

  /**
   * Waits on a monitor, and returns for how many nanoseconds. Returns -1 if the thread must go on
   * because it was interrupted or its schedule is over. An interrupt stays pending.
   */
  public static long await(Object monitor, long millis) {
    ThreadState state = Threads.current();
    boolean outer = state.inRuntime;
    state.inRuntime = false;
    try {
      long start = ClockHooks.nanoTime(true);
      WaitHooks.waitOn(monitor, millis, 0);
      return Math.max(0, ClockHooks.nanoTime(true) - start);
    } catch (InterruptedException e) {
      state.inRuntime = outer;
      ThreadMethods.interrupt(Thread.currentThread());
      return -1;
    } catch (ScheduleAborted e) {
      return -1; // The thread's next scheduling point throws again.
    } finally {
      state.inRuntime = outer;
    }
  }

  /** Wakes the threads that wait on a monitor. */
  public static void release(Object monitor) {
    ThreadState state = Threads.current();
    boolean outer = state.inRuntime;
    state.inRuntime = false;
    try {
      WakeHooks.notifyOn(monitor, true);
    } finally {
      state.inRuntime = outer;
    }
  }
}
