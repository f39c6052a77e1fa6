package dev.redflag.runtime.mode.explore.hook;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.mode.explore.model.Operation;
import dev.redflag.runtime.mode.explore.model.ProgramThread;
import dev.redflag.runtime.mode.explore.model.ProgramThread.Status;
import dev.redflag.runtime.mode.explore.model.ProgramThreads;
import dev.redflag.runtime.mode.explore.model.SchedulerLock;
import dev.redflag.runtime.mode.explore.schedule.Deaths;
import dev.redflag.runtime.mode.explore.schedule.Handover;
import dev.redflag.runtime.mode.explore.schedule.Scheduler;
import dev.redflag.runtime.mode.explore.schedule.Turns;
import dev.redflag.runtime.mode.explore.schedule.VirtualClock;
import jdk.internal.vm.annotation.Hidden;
import org.jspecify.annotations.Nullable;

/**
 * The operations that block: {@code park}, {@code wait} and {@code sleep}. A controlled thread
 * blocks in the model. A free thread blocks for real, and waits for its turn afterwards if a
 * schedule has adopted it meanwhile. Whatever must throw is left to the real method.
 */
public final class WaitHooks {
  private static final int MAX_NANOS = 999_999;

  /** How a call of {@link #begin} has left the thread. */
  private enum Began {
    /** The operation returns or throws at once. */
    NOT_BLOCKED,
    /** The monitor is a thread that has sent its last notification, but is still alive. */
    JOINS_DYING_THREAD,
    CONTROLLED,
    FREE
  }

  private WaitHooks() {}

  /** Returns the current thread if it has a model and executes the program's code. */
  private static @Nullable ProgramThread blocking() {
    ProgramThread me = ProgramThreads.current();
    if (me == null || me.detectorState().inRuntime) {
      return null;
    }
    if (me.unstarted) {
      ThreadHooks.awaitFirstTurn(me);
    }
    Turns.checkExit(me, true);
    return me;
  }

  /** Replaces {@code Unsafe.park}. */
  @Hidden
  public static void park(boolean absolute, long time) {
    ProgramThread me = blocking();
    long nanos = time == 0 ? Long.MAX_VALUE : time;
    if (absolute) {
      nanos = VirtualClock.toNanos(time) - ClockHooks.epochNanos();
    }
    if (nanos <= 0) {
      return;
    }
    Began began = me == null ? Began.FREE : begin(me, Status.PARKED, null, nanos);
    if (began == Began.FREE) {
      Memory.U.park(false, nanos == Long.MAX_VALUE ? 0 : nanos);
    }
    if (me != null && began != Began.NOT_BLOCKED) {
      finish(me, began);
    }
  }

  /** Replaces {@code Thread.sleep}. */
  @Hidden
  public static void sleep(long millis, int nanos) throws InterruptedException {
    ProgramThread me = isValid(millis, nanos) ? blocking() : null;
    Began began =
        me == null ? Began.NOT_BLOCKED : begin(me, Status.SLEEPING, null, toNanos(millis, nanos));
    if (me == null || began == Began.NOT_BLOCKED) {
      Thread.sleep(millis, nanos);
    } else if (began == Began.FREE) {
      try {
        Thread.sleep(millis, nanos);
      } catch (InterruptedException e) {
        throw finishInterrupted(me, e);
      }
      finish(me, began);
    } else {
      long deadline = me.deadline;
      finish(me, began);
      // A thread that has outlived its schedule sleeps for the rest of its time.
      long left = me.controlled ? 0 : Math.max(0, deadline - VirtualClock.freeNanos());
      if (Handover.isInterrupted()) {
        Thread.sleep(1);
      } else if (left > 0) {
        sleep(left / VirtualClock.NANOS_PER_MILLI, (int) (left % VirtualClock.NANOS_PER_MILLI));
      }
    }
  }

  /** Replaces {@code Object.wait}. */
  @Hidden
  @SuppressWarnings("WaitNotInLoop")
  public static void waitOn(Object monitor, long millis, int nanos) throws InterruptedException {
    ProgramThread me = (isValid(millis, nanos) && Thread.holdsLock(monitor)) ? blocking() : null;
    long duration = (millis == 0 && nanos == 0) ? Long.MAX_VALUE : toNanos(millis, nanos);
    Began began = me == null ? Began.NOT_BLOCKED : begin(me, Status.WAITING, monitor, duration);
    if (me == null || began == Began.NOT_BLOCKED) {
      monitor.wait(millis, nanos);
    } else if (began == Began.JOINS_DYING_THREAD) {
      Deaths.await();
    } else if (began == Began.FREE) {
      try {
        monitor.wait(millis, nanos);
      } catch (InterruptedException e) {
        throw finishInterrupted(me, e);
      }
      finish(me, began);
    } else {
      finish(me, began);
      if (monitor instanceof Thread) {
        Deaths.await();
      }
      if (!me.notified && Handover.isInterrupted()) {
        monitor.wait();
      }
    }
  }

  private static boolean isValid(long millis, int nanos) {
    return millis >= 0 && nanos >= 0 && nanos <= MAX_NANOS;
  }

  private static long toNanos(long millis, int nanos) {
    return Math.min(VirtualClock.toNanos(millis), Long.MAX_VALUE - nanos) + nanos;
  }

  private static Began begin(
      ProgramThread me, Status status, @Nullable Object monitor, long nanos) {
    SchedulerLock.lock();
    try {
      if (me.controlled && monitor instanceof Thread thread && Deaths.isDying(thread)) {
        return Began.JOINS_DYING_THREAD;
      }
      boolean permitted = status == Status.PARKED && me.permit;
      me.permit &= !permitted;
      if (permitted || Handover.isInterrupted()) {
        return Began.NOT_BLOCKED;
      }
      Scheduler scheduler = Turns.schedulerOf(me);
      long now = scheduler == null ? VirtualClock.freeNanos() : scheduler.clock().now();
      me.deadline = VirtualClock.deadline(now, nanos);
      me.monitor = monitor;
      me.inWait = monitor != null;
      me.notified = false;
      me.woken = false;
      if (scheduler == null) {
        me.status = status;
        return Began.FREE;
      }
      scheduler.arrive(me, status, Operation.RESUME, monitor);
      return Began.CONTROLLED;
    } finally {
      SchedulerLock.unlock();
    }
  }

  /** Ends a real wait that has consumed the interrupt, which the model must not deliver again. */
  private static InterruptedException finishInterrupted(ProgramThread me, InterruptedException e) {
    me.interruptPending = false;
    finish(me, Began.FREE);
    return e;
  }

  /** Waits for the thread's turn if it is controlled, and leaves the blocked state. */
  private static void finish(ProgramThread me, Began began) {
    if (began == Began.CONTROLLED) {
      Turns.pass(me);
    } else if (!Handover.tryResumeFree(me)) {
      Handover.await(me);
    }
    me.monitor = null;
    me.inWait = false;
    me.deadline = ProgramThread.NEVER;
    Turns.checkExit(me, true);
  }
}
