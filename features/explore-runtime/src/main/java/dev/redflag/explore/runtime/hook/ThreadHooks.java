package dev.redflag.explore.runtime.hook;

import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThread.Exit;
import dev.redflag.explore.runtime.model.ProgramThread.Status;
import dev.redflag.explore.runtime.model.ProgramThread.Task;
import dev.redflag.explore.runtime.model.ProgramThreads;
import dev.redflag.explore.runtime.model.SchedulerLock;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.explore.runtime.schedule.Deaths;
import dev.redflag.explore.runtime.schedule.Handover;
import dev.redflag.explore.runtime.schedule.ScheduleAborted;
import dev.redflag.explore.runtime.schedule.Scheduler;
import dev.redflag.explore.runtime.schedule.Turns;
import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.Prefixes;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.Nullable;

/** The life of a thread: its start, its state, its idle time in a pool, and its end. */
public final class ThreadHooks {
  /** The name prefixes of threads that the JDK starts once per JVM, and needs afterwards. */
  private static final Prefixes SERVICES =
      Prefixes.of(
          "jdk.internal.misc.InnocuousThread", "jdk.internal.misc.CarrierThread", "java.awt.");

  private ThreadHooks() {}

  /**
   * Runs before a thread is started natively. It comes under control if a controlled thread or a
   * service of the JVM starts it. The threads of a build tool do not.
   */
  public static void onStart(Thread thread) {
    Scheduler scheduler = Turns.active();
    if (scheduler == null || Threads.current().inRuntime || ProgramThreads.find(thread) != null) {
      return;
    }
    ProgramThread me = ProgramThreads.current();
    if (me != null && (me.exit == Exit.ABORT || me.exit == Exit.RETIRE)) {
      throw new ScheduleAborted(); // A pool is replacing its worker.
    }
    boolean service = isService(thread);
    boolean byService = me == null && isService(Thread.currentThread());
    SchedulerLock.lock();
    try {
      scheduler = byService ? Turns.active() : Turns.schedulerOf(me);
      if (scheduler != null && service) {
        scheduler.outside().onService(thread);
      } else if (scheduler != null && !(scheduler.isOver() && scheduler.settings().isProgram())) {
        scheduler.addChild(me, ProgramThreads.add(thread));
      }
    } finally {
      SchedulerLock.unlock();
    }
  }

  /** Runs after the program has asked for a garbage collection. */
  public static void onCollection() {
    ProgramThread me = PointHooks.controlled();
    SchedulerLock.lock();
    try {
      Scheduler scheduler = Turns.schedulerOf(me);
      if (scheduler != null) {
        scheduler.outside().onCollection();
      }
    } finally {
      SchedulerLock.unlock();
    }
  }

  /** Runs before a child process starts. Its time is real, so the schedule's must be too. */
  public static void onSpawn() {
    Scheduler scheduler = Turns.schedulerOf(PointHooks.controlled());
    if (scheduler != null) {
      scheduler.clock().flowSince(System.nanoTime());
    }
  }

  private static boolean isService(Thread thread) {
    ThreadGroup group = thread.getThreadGroup();
    return SERVICES.match(thread.getClass().getName())
        || (group != null && group.getName().equals("system"));
  }

  /** Runs at the start of every method {@code run()}, one of which is the first of each thread. */
  public static void onRun() {
    ProgramThread me = ProgramThreads.current();
    if (me != null && me.unstarted) {
      awaitFirstTurn(me);
      Turns.checkExit(me, false);
    }
  }

  static void awaitFirstTurn(ProgramThread me) {
    me.unstarted = false;
    Handover.await(me);
  }

  /** Runs as the last code of a thread. */
  public static void onEnd() {
    Thread thread = Thread.currentThread();
    ProgramThread me = ProgramThreads.current();
    if (me == null && Turns.active() == null) {
      return;
    }
    SyncObject clock = Threads.ENDED.find(thread);
    SchedulerLock.lock();
    try {
      Deaths.add(thread, clock);
      WakeHooks.tryNotify(thread, true, me);
      Scheduler scheduler = Turns.schedulerOf(me);
      if (me != null) {
        ProgramThreads.remove(me);
        if (scheduler != null) {
          scheduler.remove(me);
        }
      }
    } finally {
      SchedulerLock.unlock();
    }
    Turns.dispatch(null);
  }

  /** Runs after a thread's last instruction. The JVM needs the thread's monitor to end it. */
  public static void onEnding() {
    ProgramThread me = PointHooks.controlled();
    if (me != null) {
      Turns.step(me, Operation.END, me.thread, me.thread);
    }
  }

  /** Runs before a worker waits for a task. The queue is null in a {@code ForkJoinPool}. */
  public static void onAwaitTask(@Nullable Object queue) {
    ProgramThread me = ProgramThreads.current();
    if (me == null) {
      return;
    } else if (me.exit == Exit.RETIRE) {
      throw new ScheduleAborted();
    }
    me.point = Point.NONE; // It does not wait at the last point of its previous task.
    me.call = Point.NONE;
    if (queue == null) {
      me.awaitedTask = Task.FORKED;
    } else {
      me.awaitedTask = queue.getClass().getName().contains("Delay") ? Task.DELAYED : Task.QUEUED;
    }
  }

  /** Runs when a worker has stopped waiting for a task. */
  public static void onTask() {
    ProgramThread me = ProgramThreads.current();
    if (me != null) {
      me.awaitedTask = Task.NONE;
    }
  }

  /** Returns the interrupt status of a thread, which it may have cleared to wait for its turn. */
  public static boolean isInterrupted(boolean real, Thread thread) {
    ProgramThread model = real ? null : ProgramThreads.find(thread);
    return real || (model != null && model.interruptPending);
  }

  /** Returns the state that a thread would have if it did not wait for its turn. */
  public static Thread.State stateOf(Thread.State real, Thread thread) {
    ProgramThread model = ProgramThreads.find(thread);
    if (model == null || !model.controlled || Threads.current().inRuntime) {
      return real;
    }
    SchedulerLock.lock();
    try {
      Scheduler scheduler = Turns.schedulerOf(model);
      Object monitor = model.monitor;
      if (scheduler == null || model.status == Status.STALLED) {
        return real;
      } else if (model.isBlocked() && !model.awaits(Wait.Kind.RESOURCE)) {
        boolean timed = model.deadline() != Wait.NEVER || model.awaits(Wait.Kind.TIME);
        return timed ? Thread.State.TIMED_WAITING : Thread.State.WAITING;
      }
      boolean blocked = monitor != null && scheduler.isHeldByOther(monitor, model);
      return blocked ? Thread.State.BLOCKED : Thread.State.RUNNABLE;
    } finally {
      SchedulerLock.unlock();
    }
  }

  /** Returns true if the current thread executes the program's code under the scheduler. */
  public static boolean isControlled() {
    return PointHooks.controlled() != null;
  }
}
