package dev.redflag.runtime.mode.explore.schedule;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.mode.explore.model.ProgramThread;
import dev.redflag.runtime.mode.explore.model.ProgramThread.Exit;
import dev.redflag.runtime.mode.explore.model.ProgramThreads;
import dev.redflag.runtime.mode.explore.model.SchedulerLock;
import dev.redflag.runtime.mode.explore.strategy.Strategy;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs one schedule. Callers have the detector's hooks on, and run one schedule at a time. */
public final class Schedules {
  /** How long the next schedule waits for the threads that must leave. */
  private static final long EXIT_MILLIS = 1_000;

  private static final int QUIET_MILLIS = 100;

  /** The code of a test. */
  public interface Test {
    void run() throws Throwable;
  }

  private Schedules() {}

  /** Starts the main thread of a program, and waits until the program has ended. */
  public static Outcome runProgram(Settings settings, Strategy strategy, Thread main) {
    Scheduler scheduler = new Scheduler(settings, strategy);
    begin(scheduler, main);
    main.start();
    while (Turns.active() == scheduler) {
      Thread.interrupted();
      Memory.U.park(false, 0);
    }
    return finish(scheduler);
  }

  /** Runs a test in the current thread, and then its other threads until they block. */
  public static Outcome runTest(Settings settings, Strategy strategy, Test test) {
    orderAfterEarlierRuns();
    Scheduler scheduler = new Scheduler(settings, strategy);
    ProgramThread me = begin(scheduler, Thread.currentThread());
    Throwable failure = null;
    try {
      test.run();
    } catch (Throwable error) {
      failure = error;
    }
    if (tryLeave(scheduler, me, failure == null ? null : new Ending.Thrown(me.id, failure))) {
      Turns.pass(me);
    }
    Turns.dispatch(null);
    me.exit = Exit.NONE;
    Thread.interrupted();
    return finish(scheduler);
  }

  /** Gives the threads that a free run has left behind a moment to end or to block. */
  public static void awaitQuiet() {
    for (int millis = 0; millis < QUIET_MILLIS && anyFreeThreadRuns(); millis++) {
      Memory.U.park(false, VirtualClock.NANOS_PER_MILLI);
    }
  }

  private static boolean anyFreeThreadRuns() {
    SchedulerLock.lock();
    try {
      for (ProgramThread thread : ProgramThreads.free()) {
        if (!thread.status.isBlocked() && thread.thread != Thread.currentThread()) {
          return true;
        }
      }
      return false;
    } finally {
      SchedulerLock.unlock();
    }
  }

  private static ProgramThread begin(Scheduler scheduler, Thread root) {
    SchedulerLock.lock();
    try {
      ProgramThread added = ProgramThreads.add(root, false);
      added.permit = false;
      Turns.begin(scheduler, Thread.currentThread());
      scheduler.addRoot(added);
      return added;
    } finally {
      SchedulerLock.unlock();
      Watchdog.wake();
    }
  }

  /** Reports the end of the test, and returns false if the schedule was over before. */
  private static boolean tryLeave(Scheduler scheduler, ProgramThread me, @Nullable Ending failure) {
    SchedulerLock.lock();
    try {
      if (scheduler.isOver()) {
        return false;
      }
      if (failure != null) {
        scheduler.fail(failure);
      }
      scheduler.onTestReturned(me);
      return true;
    } finally {
      SchedulerLock.unlock();
    }
  }

  /**
   * Orders a run of a test after all that its earlier runs did. Otherwise, repeating a test would
   * create races that a single run does not have.
   */
  private static void orderAfterEarlierRuns() {
    Deaths.joinAll();
    List<ProgramThread> free;
    SchedulerLock.lock();
    try {
      free = ProgramThreads.free();
    } finally {
      SchedulerLock.unlock();
    }
    ThreadState me = Threads.current();
    for (ProgramThread thread : free) {
      ThreadState other = Threads.find(thread.thread);
      if (other != null && other != me) {
        me.acquireClock(other.presentClock());
      }
    }
  }

  private static Outcome finish(Scheduler scheduler) {
    Outcome outcome = scheduler.outcome();
    long end = System.nanoTime() + EXIT_MILLIS * VirtualClock.NANOS_PER_MILLI;
    for (ProgramThread thread : scheduler.all()) {
      long millisLeft = (end - System.nanoTime()) / VirtualClock.NANOS_PER_MILLI;
      if (thread.exit != Exit.NONE && millisLeft > 0) {
        if (outcome.outsideCause() != null) {
          thread.thread.interrupt(); // This ends most kinds of blocking I/O.
        }
        Deaths.await(thread.thread, outcome.outsideCause() == null ? millisLeft : 10);
      }
    }
    Deaths.joinAll();
    Races.pause(false);
    return outcome;
  }
}
