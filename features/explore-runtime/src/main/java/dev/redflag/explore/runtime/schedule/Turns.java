package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThread.Exit;
import dev.redflag.explore.runtime.model.SchedulerLock;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Connects the threads with the {@link Scheduler} of the schedule that is running. */
public final class Turns {
  /** How often a thread may catch {@link ScheduleAborted} before it is blocked for good. */
  private static final int MAX_ABORTS = 1_000;

  /** The latest scheduler. Written under the lock. */
  private static volatile @Nullable Scheduler active;

  /** The thread that waits for the end of the schedule, or null once it was woken. */
  private static volatile @Nullable Thread driver;

  private Turns() {}

  /** Returns the scheduler of the latest schedule, which may be over. */
  public static @Nullable Scheduler active() {
    return active;
  }

  /** Returns the scheduler that controls a thread, if there is one. */
  public static @Nullable Scheduler schedulerOf(@Nullable ProgramThread thread) {
    return (thread != null && thread.controlled) ? active : null;
  }

  /** Returns true until the threads that leave at the end of a schedule have been woken. */
  static boolean isRunning() {
    return driver != null;
  }

  /** Starts a schedule. The caller holds the lock. */
  static void begin(Scheduler scheduler, Thread waiting) {
    active = scheduler;
    driver = waiting;
  }

  /**
   * Stops the current thread before an operation, until the scheduler chooses it.
   *
   * @param monitor the monitor that must be free for the operation
   */
  public static void step(
      ProgramThread me, Operation operation, @Nullable Object target, @Nullable Object monitor) {
    boolean stopped = false;
    SchedulerLock.lock();
    try {
      Scheduler scheduler = schedulerOf(me);
      if (scheduler != null) {
        scheduler.arrive(me, operation, target, monitor);
        stopped = true;
      }
    } finally {
      SchedulerLock.unlock();
    }
    if (stopped) {
      pass(me);
      me.monitor = null;
    }
  }

  /**
   * Lets the scheduler choose, and blocks the current thread, which has arrived, until its turn.
   */
  public static void pass(ProgramThread me) {
    if (!dispatch(me)) {
      Handover.await(me);
    }
  }

  /**
   * Gives the turn to the next thread if none has it, or wakes all threads if the schedule is over.
   *
   * @return true if the next thread is the caller, which then needs no wake-up
   */
  public static boolean dispatch(@Nullable ProgramThread caller) {
    ProgramThread next = null;
    List<Runnable> wakeUps = null;
    Thread waiting;
    SchedulerLock.lock();
    try {
      Scheduler scheduler = active;
      waiting = driver;
      if (scheduler != null && waiting != null) {
        next = scheduler.dispatch();
        if (scheduler.isOver()) {
          wakeUps = Cleanup.prepareWakeUps(scheduler);
          scheduler.clock().stop();
          driver = null;
        }
      }
    } finally {
      SchedulerLock.unlock();
    }
    if (wakeUps != null) {
      wakeAll(wakeUps, waiting);
    } else if (next != caller) {
      Handover.grant(next);
    }
    return next != null && next == caller;
  }

  private static void wakeAll(List<Runnable> wakeUps, @Nullable Thread waiting) {
    ThreadState state = Threads.current();
    boolean outer = state.enterRuntime();
    try {
      for (Runnable wakeUp : wakeUps) {
        wakeUp.run();
      }
      Memory.U.unpark(waiting);
    } finally {
      state.inRuntime = outer;
    }
  }

  /**
   * Throws if the current thread must leave the program's code.
   *
   * @param blocks whether the thread is about to wait, or has just waited
   */
  public static void checkExit(ProgramThread me, boolean blocks) {
    Exit exit = me.exit;
    if ((exit == Exit.ABORT || (exit == Exit.ABORT_WAITS && blocks)) && !me.isInRuntime()) {
      while (exit == Exit.ABORT && me.aborts > MAX_ABORTS) {
        Thread.interrupted();
        Memory.U.park(false, 0);
      }
      me.aborts++;
      throw new ScheduleAborted();
    }
  }
}
