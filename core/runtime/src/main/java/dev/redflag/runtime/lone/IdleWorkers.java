package dev.redflag.runtime.lone;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.thread.Activity;
import dev.redflag.runtime.thread.CallChain;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.Nullable;

/**
 * Follows the workers of the JDK's pools. A worker is idle while it is parked for want of a task,
 * and runs none of the program's code unless another thread unparks or interrupts it.
 */
public final class IdleWorkers {
  private static final long INTERRUPTED = Memory.offset(Thread.class, "interrupted");

  private IdleWorkers() {}

  /**
   * Notes that the current thread begins or ceases to wait for a task.
   *
   * @param source the executor's queue or the fork-join pool; null when the wait is over
   */
  public static void onAwaitTask(@Nullable Object source) {
    if (LoneThread.restarts()) {
      Threads.current().activity.taskSource =
          (source != null && isOfJdk(source)) ? source.getClass() : null;
    }
  }

  /** Notes that the current thread is about to park. */
  public static void beforePark(boolean timed) {
    if (LoneThread.restarts()) {
      ThreadState t = Threads.current();
      Class<?> source = t.activity.taskSource;
      if (source != null && (!timed || endsAtTimeout(t, source))) {
        t.activity.parked = true;
      }
    }
  }

  /** Notes that the current thread has returned from a park, for whatever reason. */
  public static void afterPark() {
    if (LoneThread.restarts()) {
      Activity activity = Threads.current().activity;
      if (activity.parked) {
        activity.parked = false;
        LoneThread.end();
      }
      // The thread tests its condition again, so it misses no wake-up that set this flag.
      activity.woken = false;
    }
  }

  /** Notes that a thread is about to be unparked or interrupted. */
  public static void beforeWake(@Nullable Object thread) {
    ThreadState target =
        (LoneThread.restarts() && thread instanceof Thread woken) ? Threads.peek(woken) : null;
    if (target != null && target.activity.role != Activity.Role.RUNNER) {
      target.activity.woken = true;
      LoneThread.end();
    }
  }

  /**
   * Returns true if a thread is idle. It reads the flags in the reverse order of their clearing.
   */
  public static boolean isIdle(ThreadState t) {
    return !Memory.U.getBooleanVolatile(t.thread, INTERRUPTED)
        && !t.activity.woken
        && t.activity.parked;
  }

  /**
   * Returns true if a timeout is a keep-alive time, after which the current thread ends in the
   * JDK's code. That is not so for a queue of delayed tasks, or if a thread factory has wrapped the
   * worker.
   */
  private static boolean endsAtTimeout(ThreadState t, Class<?> source) {
    boolean outer = t.enterRuntime();
    try {
      if (t.activity.isPlainWorker == null) {
        t.activity.isPlainWorker =
            !source.getName().contains("Delay")
                && isOfJdk(t.thread)
                && OtherThreads.callerOfJdk(new CallChain().frames()) == null;
      }
      return t.activity.isPlainWorker;
    } catch (VirtualMachineError e) {
      return false;
    } finally {
      t.inRuntime = outer;
    }
  }

  private static boolean isOfJdk(Object o) {
    return o.getClass().getModule() == Object.class.getModule();
  }
}
