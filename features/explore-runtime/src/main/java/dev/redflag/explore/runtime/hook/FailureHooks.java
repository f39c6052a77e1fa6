package dev.redflag.explore.runtime.hook;

import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThreads;
import dev.redflag.explore.runtime.model.SchedulerLock;
import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.ScheduleAborted;
import dev.redflag.explore.runtime.schedule.Scheduler;
import dev.redflag.explore.runtime.schedule.Turns;
import java.lang.Thread.UncaughtExceptionHandler;
import org.jspecify.annotations.Nullable;

/** Exceptions, and requests to end the JVM. */
public final class FailureHooks {
  /** The default handler that belongs to the test runner, and not to the code under test. */
  private static volatile @Nullable UncaughtExceptionHandler runnersHandler;

  private FailureHooks() {}

  /** Notes the current default handler as one that does not handle exceptions. */
  public static void noteDefaultHandler() {
    runnersHandler = Thread.getDefaultUncaughtExceptionHandler();
  }

  /** Runs when an exception records its stack trace. */
  public static void onCreated(Throwable error) {
    ProgramThread me = ProgramThreads.current();
    Scheduler scheduler = Turns.schedulerOf(me);
    if (me != null && scheduler != null && me.status == ProgramThread.Status.RUNNING) {
      scheduler.referee().onCreated(error);
    }
  }

  /** Replaces the JVM's call of a handler, which must not see a thread that is being aborted. */
  public static void dispatch(UncaughtExceptionHandler handler, Thread thread, Throwable error) {
    ProgramThread me = ProgramThreads.current();
    Scheduler scheduler = Turns.schedulerOf(me);
    try {
      if (me != null && scheduler != null && scheduler.settings().isProgram() && me.index == 0) {
        report(me, error); // The launcher exits with status 1, whatever the handler does.
      } else if (me == null || me.exit == ProgramThread.Exit.NONE) {
        handler.uncaughtException(thread, error);
      }
    } catch (ScheduleAborted aborted) {
      // The exception has ended the schedule.
    }
  }

  /** Runs when an exception reaches a thread group, so the thread has no handler of its own. */
  @SuppressWarnings("ReferenceEquality")
  public static void onUncaught(Throwable error) {
    ProgramThread me = ProgramThreads.current();
    boolean stopped = error.getClass().getName().equals("java.lang.ThreadDeath"); // an orderly end
    if (me != null && !stopped && Thread.getDefaultUncaughtExceptionHandler() == runnersHandler) {
      report(me, error);
    }
  }

  private static void report(ProgramThread me, Throwable error) {
    SchedulerLock.lock();
    try {
      Scheduler scheduler = Turns.schedulerOf(me);
      if (scheduler != null) {
        scheduler.referee().onUncaught(me, error);
      }
    } finally {
      SchedulerLock.unlock();
    }
    Turns.dispatch(null);
    Turns.checkExit(me, false);
  }

  /** Runs before the JVM exits or halts. In a program or a test, only the schedule ends. */
  public static void onExit(int status) {
    ProgramThread me = ProgramThreads.current();
    if (me == null || me.detectorState().inRuntime) {
      return;
    }
    SchedulerLock.lock();
    try {
      Scheduler scheduler = Turns.schedulerOf(me);
      if (scheduler != null) {
        boolean passes = status == 0 && scheduler.settings().isProgram();
        Point at = me.call == Point.NONE ? me.point : me.call;
        scheduler
            .referee()
            .end(passes ? new Ending.Passed() : new Ending.Exited(me.id, status, at));
      }
    } finally {
      SchedulerLock.unlock();
    }
    Turns.dispatch(null);
    Turns.checkExit(me, true);
  }
}
