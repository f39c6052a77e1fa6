package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.Nullable;

/**
 * Stops and wakes threads for real. A thread inside {@code Object.wait} stops in the real wait,
 * because nothing else releases its monitor. Every other thread parks. Callers do not hold the
 * scheduler's lock.
 */
public final class Handover {
  private static final long INTERRUPTED = Memory.offset(Thread.class, "interrupted");

  private Handover() {}

  /**
   * Gives the turn to a thread. A waiting thread gets it inside its monitor, so it cannot run ahead
   * and take a monitor that the caller still needs to deliver the turn.
   */
  public static void grant(@Nullable ProgramThread thread) {
    if (thread == null) {
      return;
    }
    Object monitor = thread.releasedMonitor();
    if (monitor == null) {
      thread.granted = true;
      Memory.U.unpark(thread.thread);
    } else if (monitor == Thread.currentThread() && Deaths.hasEnded(Thread.currentThread())) {
      thread.granted = true; // The JVM notifies the joiners when this thread has ended.
    } else {
      synchronized (monitor) {
        thread.granted = true;
        monitor.notifyAll();
      }
    }
  }

  /** Blocks the current thread until it has the turn, or is woken after its schedule has ended. */
  public static void await(ProgramThread me) {
    Object monitor = me.releasedMonitor();
    ThreadState state = me.detectorState();
    boolean outer = state.enterRuntime();
    try {
      while (!me.granted) {
        if (isInterrupted()) { // It would end every real wait at once.
          me.interruptPending = true;
          Thread.interrupted();
        }
        if (blockOnce(monitor)) {
          me.interruptPending = true;
        }
      }
      me.granted = false;
      if (me.interruptPending) {
        setInterrupted();
        me.interruptPending = false;
      }
    } finally {
      state.inRuntime = outer;
    }
  }

  /** Returns true if an interrupt has ended the wait. */
  @SuppressWarnings("WaitNotInLoop")
  private static boolean blockOnce(@Nullable Object monitor) {
    if (monitor == null) {
      Memory.U.park(false, 0);
      return false;
    }
    try {
      monitor.wait();
      return false;
    } catch (InterruptedException e) {
      return true;
    }
  }

  /** Reads the current thread's interrupt status, without calling an overridable method. */
  public static boolean isInterrupted() {
    return Memory.U.getBooleanVolatile(Thread.currentThread(), INTERRUPTED);
  }

  /** Sets the current thread's interrupt status, without calling an overridable method. */
  public static void setInterrupted() {
    Memory.U.putBooleanVolatile(Thread.currentThread(), INTERRUPTED, true);
  }
}
