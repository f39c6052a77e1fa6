package dev.redflag.explore.runtime.model;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.Nullable;

/**
 * The scheduler's model of one thread. A thread is <em>controlled</em> from its start until it ends
 * or is aborted. Between two schedules, it stays where it has stopped.
 *
 * <p>Fields are guarded by the {@link SchedulerLock}, unless they say otherwise.
 */
public final class ProgramThread {
  /** What a thread is doing. Only the scheduler changes it. */
  public enum Status {
    /** It executes the program. */
    RUNNING,
    /** It is stopped before an operation, and may need a {@link #monitor} for it. */
    READY,
    /** It cannot continue before its {@link #wait} ends. */
    BLOCKED,
    /** It lost its turn because it blocked in a way that is not modelled, such as a native call. */
    STALLED,
    ENDED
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

  private static final long NAME = Memory.offset(Thread.class, "name");

  /** The real thread, and after its end a stand-in that has only its name. */
  public Thread thread;

  /** Written by the thread itself. */
  public final HeldMonitors held = new HeldMonitors();

  /** Written by the thread itself. */
  public final LockSites lockSites = new LockSites();

  public final Repetitions repetitions = new Repetitions();

  /** Written by the thread itself. */
  public final LoopCycle cycle = new LoopCycle();

  /** The concurrent maps that the thread has called last. Written by the thread itself. */
  public final RecentObjects calledMaps = new RecentObjects(4);

  /** Whether the program has created this thread as a virtual one. */
  public final boolean virtual;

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

  /** Whether the thread was started before this schedule. */
  public boolean older;

  public int children;

  /** The number of steps in this schedule. */
  public int steps;

  /** The number of steps that all threads had taken when this one last ran. */
  public long lastStep;

  /** The pending operation. */
  public Operation operation = Operation.START;

  /** The last point that the thread has reached. Written by the thread itself. */
  public Point point = Point.NONE;

  /**
   * The innermost call that project code has made and that has not returned. Written by the thread
   * itself.
   */
  public Point call = Point.NONE;

  /**
   * The {@link #call} that was in progress when the current one began. Written by the thread
   * itself.
   */
  public Point outerCall = Point.NONE;

  /**
   * Whether the thread has not stopped since its {@link #call} began. Written by the thread itself.
   */
  public boolean freshCall;

  /** Whether the pending operation is the first one of the {@link #call}. */
  public boolean entersCall;

  /**
   * How many more steps the thread may take inside a JDK collection. Written by the thread itself.
   */
  public int innerSteps;

  /** The object that the pending operation uses. Operations on different ones do not conflict. */
  public @Nullable Object target;

  /** The monitor that must be free before the thread can continue. */
  public @Nullable Object monitor;

  /** The blocking operation that the thread is in. It remains until the thread runs again. */
  public @Nullable Wait wait;

  /** Whether a notification has ended the current wait. */
  public boolean notified;

  /** Whether the latest wait has ended spuriously. */
  public boolean wokeSpuriously;

  /** Whether the interrupt status stands for a spurious wake-up. Written by the thread itself. */
  public boolean interruptedSpuriously;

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

  /** The first value of {@link #random}. */
  public long seed;

  /**
   * Counts by class the objects that the thread has given a hash code. Written by the thread
   * itself.
   */
  public int @Nullable [] hashedObjects;

  /** How often the thread was aborted. Written by the thread itself. */
  public int aborts;

  /** Belongs to the strategy. */
  public double priority;

  private @Nullable ThreadState detectorState;

  public ProgramThread(Thread thread) {
    this.thread = thread;
    this.virtual =
        thread.getClass().getName().equals("java.lang.ThreadBuilders$BoundVirtualThread");
  }

  /** Lets go of a thread that has ended, because the model outlives it. */
  public void forgetThread() {
    try {
      Object standIn = Memory.U.allocateInstance(Thread.class); // A constructor has side effects.
      Memory.U.putReference(standIn, NAME, thread.getName());
      thread = (Thread) standIn;
    } catch (InstantiationException e) {
      throw new AssertionError(e);
    }
    target = null;
    detectorState = null;
  }

  public boolean isBlocked() {
    return status == Status.BLOCKED;
  }

  /** Returns true if the thread is blocked in a wait of this kind. */
  public boolean awaits(Wait.Kind kind) {
    return isBlocked() && wait != null && wait.kind() == kind;
  }

  /** Returns the deadline of a blocked thread, and {@link Wait#NEVER} for any other. */
  public long deadline() {
    return (isBlocked() && wait != null) ? wait.deadline() : Wait.NEVER;
  }

  /** Returns the monitor that the thread has released inside {@code Object.wait}, if any. */
  public @Nullable Object releasedMonitor() {
    Wait current = wait;
    return (current != null && current.kind() == Wait.Kind.NOTIFICATION) ? current.object() : null;
  }

  /** Returns the resource that the thread is blocked on, if any. */
  public Wait.@Nullable Resource awaitedResource() {
    return (isBlocked() && wait != null) ? wait.resource() : null;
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
      return isBlocked() && deadline() == Wait.NEVER && (!timer || releasedMonitor() != null);
    }
    return awaits(Wait.Kind.PERMIT) && awaitedTask != Task.NONE;
  }

  /** Returns true if the thread waits for another one, and not for a sleep or a delayed task. */
  public boolean awaitsEvent() {
    return (awaits(Wait.Kind.PERMIT) || awaits(Wait.Kind.NOTIFICATION))
        && awaitedTask == Task.NONE
        && !call.subject.endsWith("LockSupport.parkNanos")
        && !call.subject.contains("DelayQueue.")
        && !thread.getClass().getName().equals("java.util.TimerThread");
  }

  /** Returns true for an idle worker, and for an older thread that has not run in this schedule. */
  public boolean isBystander() {
    return isIdleWorker() || (older && steps == 0);
  }

  /** Returns true if the pending operations of two threads do not commute. */
  @SuppressWarnings("ReferenceEquality")
  public boolean conflictsWith(ProgramThread other) {
    return target != null && target == other.target && !(isReading() && other.isReading());
  }

  /** Returns true if the pending operation changes nothing. */
  public boolean isReading() {
    return point.reads && operation == point.operation;
  }

  /** Returns true if the thread holds a monitor, and has not released it to wait. */
  @SuppressWarnings("ReferenceEquality")
  public boolean owns(Object wanted) {
    return held.contains(wanted) && releasedMonitor() != wanted;
  }
}
