package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.SchedulerLock;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.Prefixes;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a schedule moving when the model cannot. It takes the turn from a thread that blocks in I/O
 * or native code, resumes a schedule that waits for something outside, and enforces the time limit.
 * It detects a stall by counting its own ticks and not the elapsed time, so a debugger or a long
 * garbage collection does not alarm it.
 */
public final class Watchdog implements Runnable {
  private static final long TICK = 2 * VirtualClock.NANOS_PER_MILLI;

  /** The ticks without progress after which a thread in a native call or a real wait is stalled. */
  private static final int BLOCKED_TICKS = 100;

  /** The ticks without progress after which any thread is stalled. */
  private static final int SILENT_TICKS = 2_500;

  /** The ticks without progress after which a thread is taken to wait for a class initializer. */
  private static final int INITIALIZER_TICKS = 32;

  /** The ticks for which a schedule without a deadline waits for outside work. */
  private static final int OUTSIDE_TICKS = 5_000;

  /** The ticks for which a schedule without a deadline waits for a late wake-up. */
  private static final int LATE_TICKS = 200;

  private static final int PATIENT_LATE_TICKS = 1_000;

  /** The blocking calls that the model does not cover, and that are known not to return soon. */
  private static final Prefixes BLOCKING_IO =
      Prefixes.of(
          "sun.nio.ch.Datagram",
          "sun.nio.ch.KQueue",
          "sun.nio.ch.WEPoll",
          "java.lang.ProcessHandleImpl.wait");

  private static volatile @Nullable Thread thread;

  private final boolean debugging;
  private @Nullable Scheduler watched;
  private long startNanos;

  /** The real time of the last tick before the latest progress. */
  private long progressNanos;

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
      if (!Turns.isRunning()) {
        Memory.U.park(false, 0);
      }
      long start = System.nanoTime();
      try {
        Thread.sleep(TICK / VirtualClock.NANOS_PER_MILLI);
      } catch (InterruptedException e) {
        continue; // The program has interrupted every thread.
      }
      Scheduler scheduler = Turns.active();
      if (scheduler != null && Turns.isRunning()) {
        try {
          tick(scheduler, start);
          Turns.dispatch(null);
        } catch (RuntimeException e) {
          Faults.caught(e); // If it died, no stall would ever end.
        }
      }
    }
  }

  private void tick(Scheduler scheduler, long lastTick) {
    ProgramThread running;
    SchedulerLock.lock();
    try {
      running = scheduler.running();
      long now = progressOf(scheduler);
      boolean works = running != null && running.isInRuntime() && isRunnable(running.thread);
      startNanos = scheduler == watched ? startNanos : lastTick;
      quietTicks = (scheduler == watched && now == progress && !works) ? quietTicks + 1 : 0;
      progressNanos = quietTicks == 0 ? lastTick : progressNanos;
      watched = scheduler;
      progress = now;
      long limit = VirtualClock.toNanos(scheduler.settings().limitMillis());
      if (!debugging && System.nanoTime() - startNanos > limit) {
        scheduler.endOverTime();
      } else if (running == null && quietTicks > 0) {
        waitForOutside(scheduler);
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

  private void waitForOutside(Scheduler scheduler) {
    if (scheduler.settings().isSetUp()) {
      return;
    } else if (scheduler.hasOutsideWork()) {
      scheduler
          .referee()
          .markUncontrolled(
              scheduler.outside().hasChildProcess() ? "a child process" : "blocking I/O");
      if (quietTicks > OUTSIDE_TICKS && !scheduler.hasDeadline()) {
        scheduler.referee().end(new Ending.Abandoned("I/O or native calls that did not return"));
      }
    } else if (scheduler.needsClient()) {
      if (quietTicks * TICK > VirtualClock.toNanos(scheduler.settings().clientMillis())) {
        scheduler.endUnserved();
      }
    } else if (!scheduler.hasDeadline()
        && quietTicks > (scheduler.settings().patient() ? PATIENT_LATE_TICKS : LATE_TICKS)) {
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
    if (quietTicks >= INITIALIZER_TICKS && Initializers.isAnyRunningBesides(running)) {
      return "a wait for a class initializer, through reflection or a lambda";
    }
    boolean ofJvm = method.startsWith("java.lang.") || method.startsWith("jdk.internal.");
    boolean blocked = (stack[0].isNativeMethod() && !ofJvm) || !isRunnable(running.thread);
    return (blocked && quietTicks >= BLOCKED_TICKS) ? "a call of " + method : null;
  }

  /** Returns true unless a thread is known to wait. The next tick asks again. */
  private static boolean isRunnable(Thread thread) {
    try {
      return thread.getState() == Thread.State.RUNNABLE;
    } catch (NullPointerException e) {
      return true; // On JDK 25, a single call of getState occasionally fails in this way.
    }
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
        scheduler.stall(running, cause, progressNanos);
      }
    } finally {
      SchedulerLock.unlock();
    }
  }
}
