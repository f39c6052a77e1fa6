package dev.redflag.explore.runtime.hook;

import dev.redflag.explore.runtime.memory.Access;
import dev.redflag.explore.runtime.memory.Variable;
import dev.redflag.explore.runtime.memory.Variables;
import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.Points;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThread.Exit;
import dev.redflag.explore.runtime.model.ProgramThreads;
import dev.redflag.explore.runtime.schedule.Scheduler;
import dev.redflag.explore.runtime.schedule.StaleReads;
import dev.redflag.explore.runtime.schedule.Turns;
import dev.redflag.runtime.handle.AccessModes;
import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.runtime.thread.Prefixes;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.Nullable;

/** Passes accesses, fences and constructed objects to the {@link StaleReads} of a schedule. */
public final class MemoryHooks {
  /** The calls that {@link #beforeAccess} reports with their exact modes. */
  private static final Prefixes ACCESSES =
      Prefixes.of(
          "AtomicBoolean",
          "AtomicInteger",
          "AtomicLong",
          "AtomicReference",
          "VarHandle.",
          "Unsafe.");

  private MemoryHooks() {}

  /**
   * Returns the schedule's stale reads if the current thread has the turn.
   *
   * @param shares whether the thread is about to use a variable that may have a history
   */
  private static @Nullable StaleReads enter(@Nullable ProgramThread me, boolean shares) {
    Scheduler scheduler = Turns.active();
    StaleReads reads = scheduler == null ? null : scheduler.staleReads();
    if (scheduler == null || reads == null || reads.isStopped() || Threads.current().inRuntime) {
      return null;
    } else if (me != null && PointHooks.isControlled(me) && scheduler.running() == me) {
      reads.complete();
      return reads;
    } else if (shares && !scheduler.isOver() && (me == null || me.exit == Exit.NONE)) {
      reads.stop();
    }
    return null;
  }

  /**
   * Runs before an access.
   *
   * @param holder the array, the object or class of the field, or the receiver of the call
   * @param target the object or the array that a call names
   * @param index the index of the element, the offset that a call names, or the type of the field
   * @param mode the {@link Access#mode}
   */
  public static void beforeAccess(
      @Nullable Object holder, @Nullable Object target, long index, int mode, String text) {
    Point point = Points.of(text);
    boolean shared =
        point.racy || point.operation == Operation.CALL || (mode & AccessModes.ATOMIC) != 0;
    if (holder == null || !(shared || (mode & AccessModes.WRITE) != 0)) {
      return;
    }
    ProgramThread me = ProgramThreads.current();
    StaleReads reads = enter(me, shared && point.project);
    if (me == null || reads == null || (!shared && reads.model().isEmpty())) {
      return;
    }
    ThreadState t = me.detectorState();
    boolean outer = t.enterRuntime();
    try {
      Variable variable;
      if (point.operation == Operation.CALL) {
        variable = Variables.ofCall(holder, target, index, mode);
      } else {
        variable =
            holder.getClass().isArray()
                ? Variables.ofElement(holder, index)
                : Variables.ofField(holder, point, (char) index);
      }
      if (variable != null) {
        reads.onAccess(me, variable, new Access(me.id, point, mode), shared && point.project);
      } else if (point.operation == Operation.CALL) {
        reads.model().catchUp(t);
        reads.onFence(me, true, true);
      }
    } catch (LinkageError missingField) {
      reads.stop();
    } finally {
      t.inRuntime = outer;
    }
  }

  /** Runs after an access, unless it throws. */
  public static void afterAccess() {
    Scheduler scheduler = Turns.active();
    StaleReads reads = scheduler == null ? null : scheduler.staleReads();
    if (reads != null && reads.isPending()) {
      enter(ProgramThreads.current(), false);
    }
  }

  /** Runs before a call on a concurrent or synchronized object of the JDK. */
  static void onSharedCall(ProgramThread me, Point call) {
    StaleReads reads = enter(me, false);
    if (reads != null && !ACCESSES.match(call.subject)) {
      reads.model().handOver(me.detectorState());
    }
  }

  /** Runs before a fence. */
  public static void onFence(boolean acquires, boolean releases) {
    ProgramThread me = ProgramThreads.current();
    StaleReads reads = enter(me, false);
    if (me != null && reads != null) {
      reads.onFence(me, acquires, releases);
    }
  }

  /** Runs after code that may have accessed a variable without a hook. */
  public static void onUnobserved() {
    ProgramThread me = ProgramThreads.current();
    StaleReads reads = enter(me, false);
    if (me != null && reads != null) {
      reads.model().catchUp(me.detectorState());
    }
  }

  /**
   * Runs once a constructor has ended.
   *
   * @param isBehindFinal true for the value of a final field; false for a result of the JDK, whose
   *     constructors have no hooks
   */
  public static void onConstructed(@Nullable Object object, boolean isBehindFinal) {
    if (object == null || !(isBehindFinal || hasUnobservedConstructor(object))) {
      return;
    }
    ProgramThread me = ProgramThreads.current();
    StaleReads reads = enter(me, false);
    if (me != null && reads != null) {
      ThreadState t = me.detectorState();
      boolean outer = t.enterRuntime();
      try {
        reads.model().freeze(t, object, isBehindFinal);
      } finally {
        t.inRuntime = outer;
      }
    }
  }

  private static boolean hasUnobservedConstructor(Object object) {
    Class<?> type = object.getClass();
    while (type.getClassLoader() != null && !type.isHidden() && type.getSuperclass() != null) {
      type = type.getSuperclass();
    }
    return type != Object.class && type != Record.class && !(object instanceof Thread);
  }
}
