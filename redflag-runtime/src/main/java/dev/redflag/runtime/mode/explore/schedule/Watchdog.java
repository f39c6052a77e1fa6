package dev.redflag.runtime.mode.explore.schedule;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.mode.explore.model.ProgramThread;
import dev.redflag.runtime.mode.explore.model.SchedulerLock;
import dev.redflag.runtime.thread.Prefixes;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a schedule moving when the model cannot. It takes the turn from a thread that blocks in I/O
 * or native code, lets time pass while the schedule waits for something outside, and enforces the
 * time limit. It counts its own ticks and not the elapsed time, so a debugger or a long garbage
 * collection does not alarm it.
 */
public final class Watchdog implements Runnable {
  private static final long TICK = 2 * VirtualClock.NANOS_PER_MILLI;

  /** The ticks without progress after which a thread in a native call or a real wait is stalled. */
  private static final int BLOCKED_TICKS = 100;

  /** The ticks without progress after which any thread is stalled. */
  private static final int SILENT_TICKS = 2_500;

  /** The ticks for which a schedule without a deadline waits for threads outside control. */
  private static final int OUTSIDE_TICKS = 5_000;

  private static final Prefixes BLOCKING_IO =
      Prefixes.of(
          "sun.nio.ch.Net",
          "sun.nio.ch.SocketDispatcher",
          "sun.nio.ch.Datagram",
          "sun.nio.ch.EPoll",
          "sun.nio.ch.KQueue",
          "sun.nio.ch.WEPoll",
          "sun.nio.ch.UnixDomainSockets",
          "java.lang.Process");

  private static volatile @Nullable Thread thread;

  private final boolean debugging;
  private @Nullable Scheduler watched;
  private long nanos;
  private long progress;
  private int quietTicks;

  /**
   * Creates the watchdog, which needs a thread of its own.
   *
   * @param debugging whether a debugger may suspend the running thread for any length of time
   */
  public Watchdog(boolean debugging) {
    this.debugging = debugging;
  }

  /** Reports that a schedule has begun. */
  static void wake() {
    Memory.U.unpark(thread);
  }

  @Override
  public void run() {
    ThreadState state = Threads.current();
    boolean outer = state.enterRuntime();
    try {
      watch();
    } finally {
      state.inRuntime = outer;
    }
  }

  private void watch() {
    thread = Thread.currentThread();
    while (true) {
      if (Turns.active() == null) {
        Memory.U.park(false, 0);
      }
      long start = System.nanoTime();
      try {
        Thread.sleep(TICK / VirtualClock.NANOS_PER_MILLI);
      } catch (InterruptedException e) {
        continue; // The program has interrupted every thread.
      }
      Scheduler scheduler = Turns.active();
      if (scheduler != null) {
        tick(scheduler, Math.min(System.nanoTime() - start, 5 * TICK));
        Turns.dispatch(null);
      }
    }
  }

  private void tick(Scheduler scheduler, long elapsed) {
    ProgramThread running;
    SchedulerLock.lock();
    try {
      running = scheduler.running();
      long now = progressOf(scheduler);
      boolean works =
          running != null
              && running.isInRuntime()
              && running.thread.getState() == Thread.State.RUNNABLE;
      nanos = scheduler == watched ? nanos + elapsed : 0;
      quietTicks = (scheduler == watched && now == progress && !works) ? quietTicks + 1 : 0;
      watched = scheduler;
      progress = now;
      long limit = VirtualClock.toNanos(scheduler.settings().limitMillis());
      if (!debugging && nanos > limit) {
        scheduler.end(new Ending.Abandoned("schedules that exceeded their time limit"));
      } else if (running == null && quietTicks > 0) {
        waitForOutside(scheduler, elapsed);
      }
    } finally {
      SchedulerLock.unlock();
    }
    String cause = (running == null || quietTicks == 0) ? null : causeOfStall(running);
    if (running != null && cause != null) {
      stall(scheduler, running, cause);
    }
  }

  private static long progressOf(Scheduler scheduler) {
    ProgramThread running = scheduler.running();
    return (scheduler.steps() << 32) + (running == null ? -1 : running.iterations);
  }

  private void waitForOutside(Scheduler scheduler, long elapsed) {
    if (scheduler.hasDeadline()) {
      scheduler.markUncontrolled("waits in real time for threads outside control");
      scheduler.clock().advanceTo(scheduler.clock().now() + elapsed);
    } else if (quietTicks > OUTSIDE_TICKS && scheduler.hasOutsideWork()) {
      scheduler.end(new Ending.Abandoned("I/O or native calls that did not return"));
    } else if (quietTicks > OUTSIDE_TICKS) {
      scheduler.hang();
    }
  }

  /** Returns what blocks the running thread, or null if it is probably just slow. */
  private @Nullable String causeOfStall(ProgramThread running) {
    if (quietTicks > SILENT_TICKS && !debugging) {
      return "a long computation or a wait that is not modelled";
    }
    boolean looks =
        (quietTicks > 1 && Integer.bitCount(quietTicks) == 1) || quietTicks % BLOCKED_TICKS == 0;
    if (!looks || running.granted || running.unstarted || running.isInRuntime()) {
      return null;
    }
    StackTraceElement[] stack = running.thread.getStackTrace();
    if (stack.length == 0 || isInScheduler(stack)) {
      return null;
    }
    String method = stack[0].getClassName() + '.' + stack[0].getMethodName();
    if (stack[0].isNativeMethod() && BLOCKING_IO.match(method)) {
      return "blocking I/O";
    }
    boolean ofJvm = method.startsWith("java.lang.") || method.startsWith("jdk.internal.");
    boolean blocked =
        (stack[0].isNativeMethod() && !ofJvm) || running.thread.getState() != Thread.State.RUNNABLE;
    return (blocked && quietTicks >= BLOCKED_TICKS) ? "a call of " + method : null;
  }

  private static boolean isInScheduler(StackTraceElement[] stack) {
    for (int i = 0; i < Math.min(stack.length, 4); i++) {
      if (stack[i].getClassName().startsWith(Watchdog.class.getPackageName())) {
        return true;
      }
    }
    return false;
  }

  private void stall(Scheduler scheduler, ProgramThread running, String cause) {
    SchedulerLock.lock();
    try {
      if (!scheduler.isOver() && progressOf(scheduler) == progress) {
        scheduler.stall(running, cause);
      }
    } finally {
      SchedulerLock.unlock();
    }
  }
}
