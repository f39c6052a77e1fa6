package dev.redflag.runtime.mode.explore.hook;

import dev.redflag.runtime.mode.explore.model.ProgramThread;
import dev.redflag.runtime.mode.explore.model.ProgramThreads;
import dev.redflag.runtime.mode.explore.model.SchedulerLock;
import dev.redflag.runtime.mode.explore.schedule.Ending;
import dev.redflag.runtime.mode.explore.schedule.ScheduleAborted;
import dev.redflag.runtime.mode.explore.schedule.Scheduler;
import dev.redflag.runtime.mode.explore.schedule.Turns;
import java.lang.Thread.UncaughtExceptionHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Uncaught exceptions, and requests to end the JVM. */
public final class FailureHooks {
  /** The classes of the uncaught exceptions of free threads. Guarded by the scheduler's lock. */
  private static final List<String> UNCAUGHT_WHILE_FREE = new ArrayList<>();

  /** The default handler that belongs to the test runner, and not to the code under test. */
  private static volatile @Nullable UncaughtExceptionHandler runnersHandler;

  private FailureHooks() {}

  /**
   * Returns the classes of the exceptions that free threads have not caught since the last call,
   * and notes the current default handler as one that does not handle exceptions.
   */
  public static Set<String> takeUncaught() {
    runnersHandler = Thread.getDefaultUncaughtExceptionHandler();
    SchedulerLock.lock();
    try {
      Set<String> taken = Set.copyOf(UNCAUGHT_WHILE_FREE);
      UNCAUGHT_WHILE_FREE.clear();
      return taken;
    } finally {
      SchedulerLock.unlock();
    }
  }

  /** Replaces the JVM's call of a handler, which must not see a thread that is being aborted. */
  public static void dispatch(UncaughtExceptionHandler handler, Thread thread, Throwable error) {
    ProgramThread me = ProgramThreads.current();
    if (me == null || me.exit == ProgramThread.Exit.NONE) {
      try {
        handler.uncaughtException(thread, error);
      } catch (ScheduleAborted aborted) {
        // The exception has ended the schedule.
      }
    }
  }

  /** Runs when an exception reaches a thread group, so the thread has no handler of its own. */
  public static void onUncaught(Throwable error) {
    ProgramThread me = ProgramThreads.current();
    if (me == null || Thread.getDefaultUncaughtExceptionHandler() != runnersHandler) {
      return;
    }
    String type = error.getClass().getName();
    SchedulerLock.lock();
    try {
      Scheduler scheduler = Turns.schedulerOf(me);
      if (scheduler == null && !UNCAUGHT_WHILE_FREE.contains(type)) {
        UNCAUGHT_WHILE_FREE.add(type);
      } else if (scheduler != null && !scheduler.settings().toleratedExceptions().contains(type)) {
        scheduler.fail(new Ending.Thrown(me.id, error));
      }
    } finally {
      SchedulerLock.unlock();
    }
    Turns.dispatch(null);
    Turns.checkExit(me, false);
  }

  /** Runs before the JVM exits or halts. For a controlled thread, only the schedule ends. */
  public static void onExit(int status) {
    ProgramThread me = ProgramThreads.current();
    if (me == null || me.detectorState().inRuntime) {
      return;
    }
    SchedulerLock.lock();
    try {
      Scheduler scheduler = Turns.schedulerOf(me);
      if (scheduler != null) {
        boolean passes = status == 0 && scheduler.settings().program();
        scheduler.end(passes ? new Ending.Passed() : new Ending.Exited(me.id, status, me.point));
      }
    } finally {
      SchedulerLock.unlock();
    }
    Turns.dispatch(null);
    Turns.checkExit(me, true);
  }
}
