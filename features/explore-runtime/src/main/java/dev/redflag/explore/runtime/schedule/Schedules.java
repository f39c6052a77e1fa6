package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThread.Exit;
import dev.redflag.explore.runtime.model.ProgramThreads;
import dev.redflag.explore.runtime.model.SchedulerLock;
import dev.redflag.explore.runtime.strategy.Guided;
import dev.redflag.explore.runtime.strategy.Strategy;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs one schedule. Callers have the detector's hooks on, and run one schedule at a time. */
public final class Schedules {
  /** How long the next schedule waits for the threads that must leave. */
  private static final long EXIT_MILLIS = 1_000;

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
    while (Turns.isRunning()) {
      Thread.interrupted();
      Memory.U.park(false, 0);
    }
    return finish(scheduler);
  }

  /** Runs a test in the current thread, and then the other threads until they block. */
  public static Outcome runTest(Settings settings, Strategy strategy, Test test) {
    Scheduler scheduler = new Scheduler(settings, strategy);
    ProgramThread me = begin(scheduler, Thread.currentThread());
    Throwable failure = null;
    try {
      test.run();
    } catch (Throwable error) {
      failure = error;
    }
    leave(scheduler, me, failure);
    return finish(scheduler);
  }

  /** Puts the current thread under control, and with it every thread that it starts. */
  public static void beginSetUp(long seed) {
    begin(
        new Scheduler(Settings.ofSetUp(seed), Guided.withoutPreemptions()), Thread.currentThread());
  }

  /** Returns true if the current thread runs a set-up, and not a test or a program. */
  public static boolean isInSetUp() {
    Scheduler scheduler = Turns.schedulerOf(ProgramThreads.current());
    return scheduler != null && scheduler.settings().isSetUp();
  }

  /**
   * Runs the other threads of a set-up until they block. They stay there until the next schedule.
   */
  public static void endSetUp() {
    ProgramThread me = ProgramThreads.current();
    Scheduler scheduler = Turns.schedulerOf(me);
    if (me != null && scheduler != null) {
      leave(scheduler, me, null);
    }
  }

  private static ProgramThread begin(Scheduler scheduler, Thread root) {
    boolean program = scheduler.settings().isProgram();
    Deaths.joinAll();
    SchedulerLock.lock();
    try {
      Scheduler earlier = Turns.active();
      ProgramThread added = ProgramThreads.add(root);
      added.permit = false;
      scheduler.addRoot(added);
      if (!program) {
        if (earlier != null) {
          scheduler.inherit(earlier);
        }
        orderAfterEarlierRuns(scheduler.living());
        scheduler.clock().share();
      }
      Turns.begin(scheduler, Thread.currentThread());
      return added;
    } finally {
      SchedulerLock.unlock();
      Watchdog.wake();
    }
  }

  /** Reports the end of a test or a set-up, and waits for the end of its schedule. */
  private static void leave(Scheduler scheduler, ProgramThread me, @Nullable Throwable failure) {
    boolean waits;
    SchedulerLock.lock();
    try {
      waits = !scheduler.isOver();
      if (waits) {
        if (failure != null) {
          scheduler.referee().fail(me, failure);
        }
        scheduler.onReturned(me);
      }
    } finally {
      SchedulerLock.unlock();
    }
    if (waits) {
      Turns.pass(me);
    }
    Turns.dispatch(null);
    me.exit = Exit.NONE;
    Thread.interrupted();
  }

  /**
   * Orders every thread after all that any thread did before. Otherwise, repeating a test would
   * create races that a single run does not have. The current thread may change the clocks of the
   * others, because they are stopped until it hands over the turn.
   */
  private static void orderAfterEarlierRuns(List<ProgramThread> threads) {
    ThreadState me = Threads.current();
    List<ThreadState> stopped = new ArrayList<>();
    for (ProgramThread thread : threads) {
      ThreadState other = Threads.find(thread.thread);
      if (other != null && other != me) {
        boolean runs = thread.status == ProgramThread.Status.STALLED;
        me.acquireClock(runs ? other.presentClock() : other.releaseClock());
        if (!runs) {
          stopped.add(other);
        }
      }
    }
    for (ThreadState other : stopped) {
      other.acquireClock(me.releaseClock());
    }
  }

  private static Outcome finish(Scheduler scheduler) {
    Outcome outcome;
    List<ProgramThread> threads;
    SchedulerLock.lock();
    try {
      outcome = scheduler.outcome();
      threads = List.copyOf(scheduler.all());
    } finally {
      SchedulerLock.unlock();
    }
    long end = System.nanoTime() + EXIT_MILLIS * VirtualClock.NANOS_PER_MILLI;
    for (ProgramThread thread : threads) {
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
