package dev.redflag.explore.runtime.hook;

import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThreads;
import dev.redflag.explore.runtime.model.SchedulerLock;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.explore.runtime.schedule.Deaths;
import dev.redflag.explore.runtime.schedule.Handover;
import dev.redflag.explore.runtime.schedule.Scheduler;
import dev.redflag.explore.runtime.schedule.Turns;
import dev.redflag.explore.runtime.schedule.VirtualClock;
import dev.redflag.runtime.memory.Memory;
import jdk.internal.vm.annotation.Hidden;
import org.jspecify.annotations.Nullable;

/**
 * The operations that block: {@code park}, {@code wait} and {@code sleep}. A controlled thread
 * blocks in the model, and any other thread for real. Whatever must throw is left to the real
 * method.
 */
public final class WaitHooks {
  private static final int MAX_NANOS = 999_999;

  private WaitHooks() {}

  /** Returns the current thread if it is controlled, and throws if it must leave. */
  static @Nullable ProgramThread blocking() {
    ProgramThread me = ProgramThreads.current();
    if (me == null || me.detectorState().inRuntime) {
      return null;
    }
    boolean controlled = PointHooks.isControlled(me);
    Turns.checkExit(me, true);
    return controlled ? me : null;
  }

  /** Replaces {@code Unsafe.park}. */
  @Hidden
  public static void park(boolean absolute, long time) {
    ProgramThread me = blocking();
    long nanos = time == 0 ? Long.MAX_VALUE : time;
    if (absolute) {
      nanos = VirtualClock.toNanos(time) - VirtualClock.toNanos(ClockHooks.currentTimeMillis(true));
    }
    if (nanos > 0 && me == null) {
      Memory.U.park(false, nanos == Long.MAX_VALUE ? 0 : nanos);
    } else if (nanos > 0 && me != null && tryBlock(me, Wait.Kind.PERMIT, null, nanos)) {
      finish(me);
      if (me.wokeSpuriously && me.call.subject.startsWith("Condition.")) {
        Handover.setInterrupted(); // Only this ends the condition's loop; see endSpuriously.
        me.interruptedSpuriously = true;
      }
    }
  }

  /**
   * Runs after {@code Condition.await} in project code. An interrupt that stands for a spurious
   * wake-up is consumed, and any other exception is thrown again.
   *
   * @param thrown the exception of the call, or null if it has returned
   */
  public static void endSpuriously(@Nullable InterruptedException thrown)
      throws InterruptedException {
    ProgramThread me = ProgramThreads.current();
    if (me != null && me.interruptedSpuriously) {
      me.interruptedSpuriously = false;
      Thread.interrupted();
    } else if (thrown != null) {
      throw thrown;
    }
  }

  /** Replaces {@code Thread.sleep}. */
  @Hidden
  public static void sleep(long millis, int nanos) throws InterruptedException {
    ProgramThread me = isValid(millis, nanos) ? blocking() : null;
    if (me == null || !tryBlock(me, Wait.Kind.TIME, null, toNanos(millis, nanos))) {
      Thread.sleep(millis, nanos);
      return;
    }
    finish(me);
    if (Handover.isInterrupted()) {
      Thread.sleep(1);
    }
  }

  /** Replaces {@code Object.wait}. */
  @Hidden
  @SuppressWarnings("WaitNotInLoop")
  public static void waitOn(Object monitor, long millis, int nanos) throws InterruptedException {
    ProgramThread me = (isValid(millis, nanos) && Thread.holdsLock(monitor)) ? blocking() : null;
    long duration = (millis == 0 && nanos == 0) ? Long.MAX_VALUE : toNanos(millis, nanos);
    if (me != null && monitor instanceof Thread thread && Deaths.hasEnded(thread)) {
      Deaths.await(); // The thread has sent its last notification, but may still be alive.
    } else if (me == null || !tryBlock(me, Wait.Kind.NOTIFICATION, monitor, duration)) {
      monitor.wait(millis, nanos);
    } else {
      finish(me);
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

  /** Blocks the current thread in the model, and returns false if the operation ends at once. */
  static boolean tryBlock(ProgramThread me, Wait.Kind kind, @Nullable Object object, long nanos) {
    SchedulerLock.lock();
    try {
      boolean permitted = kind == Wait.Kind.PERMIT && me.permit;
      me.permit &= !permitted;
      Scheduler scheduler = Turns.schedulerOf(me);
      if (scheduler == null
          || permitted
          || (kind != Wait.Kind.RESOURCE && Handover.isInterrupted())) {
        return false;
      }
      long deadline = VirtualClock.deadline(scheduler.clock().now(), nanos);
      scheduler.block(me, new Wait(kind, object, deadline));
      return true;
    } finally {
      SchedulerLock.unlock();
    }
  }

  /** Waits for the turn of a blocked thread, and leaves the blocking operation. */
  static void finish(ProgramThread me) {
    Turns.pass(me);
    me.monitor = null;
    me.wait = null;
    Turns.checkExit(me, true);
  }
}
