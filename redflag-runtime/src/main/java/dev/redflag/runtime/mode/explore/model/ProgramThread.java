package dev.redflag.runtime.mode.explore.model;

import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.Nullable;

/**
 * The scheduler's model of one thread. A thread is <em>controlled</em> while it belongs to a
 * schedule, and <em>free</em> otherwise. A free thread still records where it blocks, so that the
 * schedule that wakes it can adopt it.
 *
 * <p>Fields are guarded by the {@link SchedulerLock}, unless they say otherwise.
 */
public final class ProgramThread {
  /** The {@link #deadline} of a wait without a timeout. */
  public static final long NEVER = Long.MAX_VALUE;

  /** What a thread is doing. */
  public enum Status {
    /** It executes the program. */
    RUNNING,
    /** It is stopped before an operation, and may need a {@link #monitor} for it. */
    READY,
    /** It is in the wait set of its {@link #monitor}. */
    WAITING,
    PARKED,
    SLEEPING,
    /** It lost its turn because it blocked in a way that is not modelled, such as I/O. */
    STALLED,
    ENDED;

    /** Returns true if only a wake-up or a deadline lets the thread continue. */
    public boolean isBlocked() {
      return this == WAITING || this == PARKED || this == SLEEPING;
    }
  }

  /** How a thread must leave the program's code, because its schedule is over. */
  public enum Exit {
    /** It need not. */
    NONE,
    /** Every scheduling point and every wait throws. */
    ABORT,
    /** Every wait throws. This lets a test's own thread run its tear-down. */
    ABORT_WAITS,
    /** It leaves its pool instead of taking another task. */
    RETIRE
  }

  /** What the worker of a pool waits for. */
  public enum Task {
    /** The thread is not waiting for a task. */
    NONE,
    /** A task in the queue of a {@code ThreadPoolExecutor}. */
    QUEUED,
    /** A delayed task. A deadline is then that of the task, and not a keep-alive time. */
    DELAYED,
    /** A task of a {@code ForkJoinPool}. */
    FORKED
  }

  public final Thread thread;

  /** Whether the thread serves the JVM itself, and must stay free. */
  public final boolean service;

  /** Written by the thread itself. */
  public final HeldMonitors held = new HeldMonitors();

  public final Repetitions repetitions = new Repetitions();

  /** Read without the lock. */
  public volatile boolean controlled;

  /** Read without the lock. */
  public volatile Exit exit = Exit.NONE;

  /** Set by the thread that hands over the turn, and cleared by this thread. */
  public volatile boolean granted;

  /** Stands for the interrupt status, which the thread must clear to wait for its turn. */
  public volatile boolean interruptPending;

  /** Whether the thread has yet to wait for its first turn. Cleared by the thread itself. */
  public volatile boolean unstarted;

  public Status status = Status.RUNNING;

  /** The name in schedule files: the name of the parent, a dot, and the order of the start. */
  public String id = "";

  /** The position among the threads of the schedule. */
  public int index;

  public int children;

  /** The number of steps in this schedule. */
  public int steps;

  /** The pending operation. */
  public Operation operation = Operation.START;

  /** The last point that the thread has reached. Written by the thread itself. */
  public Point point = Point.NONE;

  /** The object that the pending operation uses. Operations on different ones do not conflict. */
  public @Nullable Object target;

  /** The monitor that must be free before the thread can continue. */
  public @Nullable Object monitor;

  /** Whether the thread is inside {@code Object.wait}, and has released its {@link #monitor}. */
  public boolean inWait;

  /** Whether a notification has ended the current wait. */
  public boolean notified;

  /** Whether a free thread was woken, although its status may not show it yet. */
  public boolean woken;

  public long deadline = NEVER;

  /** The permit of {@code LockSupport}. The real one belongs to the scheduler. */
  public boolean permit;

  /** Written by the thread itself. */
  public Task awaitedTask = Task.NONE;

  /** Loop iterations since the last step. Written by the thread itself. */
  public int iterations;

  /** Loop iterations in which the thread was pinned. Written by the thread itself. */
  public int pinnedIterations;

  /** The state of the thread's random numbers. Written by the thread itself once it runs. */
  public long random;

  /** How often the thread was aborted. Written by the thread itself. */
  public int aborts;

  /** Belongs to the strategy. */
  public double priority;

  private @Nullable ThreadState detectorState;

  ProgramThread(Thread thread, boolean service) {
    this.thread = thread;
    this.service = service;
  }

  /** Returns the detector's state of the thread. Only the thread itself may call this. */
  public ThreadState detectorState() {
    ThreadState state = detectorState;
    if (state == null) {
      state = Threads.current();
      detectorState = state;
    }
    return state;
  }

  /** Returns true if the thread executes Redflag's own code. Other threads get an estimate. */
  public boolean isInRuntime() {
    ThreadState state = detectorState;
    return state != null && state.inRuntime;
  }

  /** Returns true for the worker of a pool or a timer that has nothing to do. */
  public boolean isIdleWorker() {
    boolean timer = thread.getClass().getName().equals("java.util.TimerThread");
    if (timer || awaitedTask == Task.DELAYED) {
      return status.isBlocked() && deadline == NEVER && (!timer || inWait);
    }
    return status == Status.PARKED && awaitedTask != Task.NONE;
  }

  /** Returns true if the pending operations of two threads do not commute. */
  public boolean conflictsWith(ProgramThread other) {
    return target != null && target == other.target && !(isReading() && other.isReading());
  }

  /** Returns true if the pending operation changes nothing. */
  public boolean isReading() {
    return point.reads && operation == point.operation;
  }

  /** Returns true if the thread holds a monitor, and has not released it to wait. */
  public boolean owns(Object wanted) {
    return held.contains(wanted) && !(inWait && monitor == wanted);
  }
}
