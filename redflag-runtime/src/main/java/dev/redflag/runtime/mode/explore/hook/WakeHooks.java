package dev.redflag.runtime.mode.explore.hook;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.mode.explore.model.ProgramThread;
import dev.redflag.runtime.mode.explore.model.ProgramThread.Status;
import dev.redflag.runtime.mode.explore.model.ProgramThreads;
import dev.redflag.runtime.mode.explore.model.SchedulerLock;
import dev.redflag.runtime.mode.explore.schedule.Scheduler;
import dev.redflag.runtime.mode.explore.schedule.Turns;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The operations that wake a thread: {@code unpark}, {@code notify} and {@code interrupt}. If a
 * controlled thread wakes a free one, its schedule adopts that thread. If a free thread wakes a
 * controlled one, the watchdog gives it the turn when no other thread has it.
 */
public final class WakeHooks {
  private static final String WOKEN_FROM_OUTSIDE = "wake-ups by threads outside control";

  private WakeHooks() {}

  /** Replaces {@code Unsafe.unpark}. */
  public static void unpark(@Nullable Object thread) {
    ProgramThread target = thread instanceof Thread t ? ProgramThreads.find(t) : null;
    if (target == null || !tryUnpark(target, PointHooks.controlled())) {
      Memory.U.unpark(thread);
    }
  }

  /** Returns true if the model has woken the thread, and no real wake-up is needed. */
  private static boolean tryUnpark(ProgramThread target, @Nullable ProgramThread me) {
    SchedulerLock.lock();
    try {
      if (target.status != Status.PARKED) {
        target.permit = true;
        return target.controlled
            && target.status != Status.RUNNING
            && target.status != Status.STALLED;
      }
      return tryWake(target, me);
    } finally {
      SchedulerLock.unlock();
    }
  }

  /** Runs at the start of {@code Thread.interrupt}. */
  public static void onInterrupt(Thread thread) {
    ProgramThread target = ProgramThreads.find(thread);
    if (target == null || thread == Thread.currentThread()) {
      return;
    }
    ProgramThread me = PointHooks.controlled();
    SchedulerLock.lock();
    try {
      boolean woken = target.status.isBlocked() && tryWake(target, me);
      if (woken || (target.controlled && target.status == Status.READY)) {
        target.interruptPending = true;
      }
    } finally {
      SchedulerLock.unlock();
    }
  }

  /**
   * Makes a blocked thread ready, and returns false if it stays free. The caller holds the lock.
   */
  private static boolean tryWake(ProgramThread target, @Nullable ProgramThread me) {
    Scheduler mine = Turns.schedulerOf(me);
    if (mine != null && !target.controlled && target.exit == ProgramThread.Exit.NONE) {
      if (target.service) {
        mine.addHelper(target);
      } else {
        mine.adopt(target);
      }
    }
    Scheduler scheduler = Turns.schedulerOf(target);
    if (scheduler == null) {
      ThreadHooks.countActivity();
      target.woken = true;
      return false;
    }
    if (mine == null) {
      scheduler.markUncontrolled(WOKEN_FROM_OUTSIDE);
    }
    target.status = Status.READY;
    return true;
  }

  /** Replaces {@code Object.notify} and {@code Object.notifyAll}. */
  public static void notifyOn(Object monitor, boolean all) {
    if (Turns.active() != null && Thread.holdsLock(monitor)) {
      ProgramThread me = PointHooks.controlled();
      SchedulerLock.lock();
      try {
        if (tryNotify(monitor, all, me)) {
          return;
        }
      } finally {
        SchedulerLock.unlock();
      }
    }
    if (all) {
      monitor.notifyAll();
    } else {
      monitor.notify();
    }
  }

  /**
   * Notifies in the model. The caller holds the lock.
   *
   * @return true if a controlled thread is in the monitor's real wait. Its turn begins with a real
   *     {@code notifyAll}, which also reaches the waiters that the model does not know.
   */
  static boolean tryNotify(Object monitor, boolean all, @Nullable ProgramThread me) {
    Scheduler scheduler = Turns.active();
    if (scheduler == null || scheduler.isOver()) {
      return false;
    }
    if (Turns.schedulerOf(me) != null) {
      for (ProgramThread free : ProgramThreads.free()) {
        if (free.status == Status.WAITING && free.monitor == monitor) {
          if (free.service) {
            tryWake(free, me);
          } else {
            scheduler.adopt(free);
          }
        }
      }
    }
    boolean anyInWait = false;
    List<ProgramThread> waiters = new ArrayList<>();
    for (ProgramThread thread : scheduler.living()) {
      if (thread.inWait && thread.monitor == monitor) {
        anyInWait = true;
        if (thread.status == Status.WAITING) {
          waiters.add(thread);
        }
      }
    }
    if (!all && !waiters.isEmpty()) {
      waiters = List.of(scheduler.chooseWaiter(waiters));
    }
    for (ProgramThread waiter : waiters) {
      waiter.notified = tryWake(waiter, me);
    }
    return anyInWait;
  }
}
