package dev.redflag.explore.runtime.hook;

import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThread.Status;
import dev.redflag.explore.runtime.model.ProgramThreads;
import dev.redflag.explore.runtime.model.SchedulerLock;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.explore.runtime.schedule.Scheduler;
import dev.redflag.explore.runtime.schedule.Turns;
import dev.redflag.runtime.memory.Memory;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The operations that wake a thread: {@code unpark}, {@code notify} and {@code interrupt}. If a
 * thread outside control wakes a controlled one, the watchdog gives it the turn when no other
 * thread has it.
 */
public final class WakeHooks {
  private static final String WOKEN_FROM_OUTSIDE = "wake-ups by threads of the JVM";

  private WakeHooks() {}

  /** Replaces {@code Unsafe.unpark}. */
  public static void unpark(@Nullable Object thread) {
    boolean explores = Turns.active() != null;
    if (!explores
        || !(thread instanceof Thread target)
        || !tryUnpark(target, PointHooks.controlled())) {
      Memory.U.unpark(thread);
    }
  }

  /** Returns true if the model has woken the thread, and no real wake-up is needed. */
  private static boolean tryUnpark(Thread thread, @Nullable ProgramThread me) {
    ProgramThread target = ProgramThreads.find(thread);
    boolean parkedOutside = target == null && me != null && isWaiting(thread);
    if (target == null && !parkedOutside) {
      return false;
    }
    SchedulerLock.lock();
    try {
      Scheduler mine = Turns.schedulerOf(me);
      if (target == null) {
        if (mine != null) {
          mine.outside().onService(thread);
        }
        return false;
      } else if (target.awaits(Wait.Kind.PERMIT)) {
        return tryWake(target, me);
      }
      target.permit = true;
      return target.controlled && (target.status == Status.READY || target.isBlocked());
    } finally {
      SchedulerLock.unlock();
    }
  }

  private static boolean isWaiting(Thread thread) {
    Thread.State state = thread.getState();
    return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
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
      target.interruptedSpuriously = false;
      if (target.controlled && (target.isBlocked() || target.status == Status.READY)) {
        target.interruptPending = true;
        if (target.isBlocked() && !target.awaits(Wait.Kind.RESOURCE)) {
          tryWake(target, me);
        }
      }
    } finally {
      SchedulerLock.unlock();
    }
  }

  /** Makes a blocked thread ready, unless it is being aborted. The caller holds the lock. */
  private static boolean tryWake(ProgramThread target, @Nullable ProgramThread me) {
    Scheduler scheduler = Turns.schedulerOf(target);
    if (scheduler == null) {
      return false;
    }
    if (Turns.schedulerOf(me) == null && !target.older) {
      scheduler.referee().markUncontrolled(WOKEN_FROM_OUTSIDE);
    }
    scheduler.wake(target);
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
  @SuppressWarnings("ReferenceEquality")
  static boolean tryNotify(Object monitor, boolean all, @Nullable ProgramThread me) {
    Scheduler scheduler = Turns.active();
    if (scheduler == null) {
      return false;
    }
    scheduler.onNotify(monitor, all);
    boolean anyInWait = false;
    List<ProgramThread> waiters = new ArrayList<>();
    for (ProgramThread thread : scheduler.living()) {
      if (thread.controlled && thread.releasedMonitor() == monitor) {
        anyInWait = true;
        if (thread.isBlocked()) {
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
