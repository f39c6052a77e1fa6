package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.runtime.mode.replay.Operation;
import java.util.List;
import jdk.internal.misc.VM;

/**
 * The carriers of virtual threads. A thread that blocks while it is pinned keeps its carrier. When
 * all are kept so, no virtual thread can start or wake up. A thread that was only preempted never
 * needs one, because it would really have kept running. Callers hold the scheduler's lock.
 */
public final class Carriers {
  /** JDK 24 has stopped pinning in monitors (JEP 491). */
  private static final boolean MONITORS_PIN = Runtime.version().feature() < 24;

  /** JDK 26 may unmount a thread that waits for another thread's class initializer. */
  private static final boolean WAITS_FOR_INITIALIZERS_PIN = Runtime.version().feature() < 26;

  /** The most carriers that the JDK creates, including those that replace one in a wait. */
  private static final int MAX_POOL_SIZE = maxPoolSize();

  /** What a thread has to do with the carriers. */
  public enum Use {
    NONE,
    /** It could run if a carrier were free. */
    NEEDS_ONE,
    IN_INITIALIZER,
    AWAITS_INITIALIZER,
    HOLDS_MONITOR,
    AWAITS_MONITOR,
    /** It keeps its carrier in {@code Object.wait}, and the JDK adds another one if it may. */
    AWAITS_NOTIFICATION;

    public boolean isPinned() {
      return this != NONE && this != NEEDS_ONE;
    }
  }

  private Carriers() {}

  private static int maxPoolSize() {
    String value = VM.getSavedProperty("jdk.virtualThreadScheduler.maxPoolSize");
    try {
      return value == null ? 0 : Integer.parseInt(value);
    } catch (NumberFormatException e) {
      return 0; // The JDK reports it when the first virtual thread starts.
    }
  }

  /** Returns true if blocked threads keep all carriers. A count of 0 stands for no limit. */
  static boolean areExhausted(int count, List<ProgramThread> threads) {
    int kept = 0;
    int replaced = 0;
    for (int i = 0; i < threads.size() && kept < count; i++) {
      Use use = useOf(threads.get(i), threads);
      if (use == Use.AWAITS_NOTIFICATION) {
        replaced++;
      } else if (use.isPinned()) {
        kept++;
      }
    }
    int most = MAX_POOL_SIZE > 0 ? MAX_POOL_SIZE : Math.max(count, 256);
    return count > 0 && (kept == count || kept + replaced >= most);
  }

  /** Returns true if a thread has no carrier, and needs one for its next step. */
  static boolean isUnmounted(ProgramThread thread) {
    return thread.virtual
        && (thread.operation == Operation.START || thread.operation == Operation.RESUME)
        && thread.releasedMonitor() == null
        && pinOf(thread) == Use.NONE;
  }

  static Use useOf(ProgramThread thread, List<ProgramThread> threads) {
    Object monitor = thread.monitor;
    if (!thread.virtual) {
      return Use.NONE;
    } else if (thread.releasedMonitor() != null) {
      return (MONITORS_PIN && thread.isBlocked()) ? Use.AWAITS_NOTIFICATION : Use.NONE;
    } else if (thread.isBlocked()) {
      return pinOf(thread);
    } else if (thread.status != ProgramThread.Status.READY) {
      return Use.NONE;
    } else if (monitor != null && Hangs.ownerOf(monitor, thread, threads) != null) {
      return MONITORS_PIN ? Use.AWAITS_MONITOR : pinOf(thread);
    }
    return isUnmounted(thread) ? Use.NEEDS_ONE : Use.NONE;
  }

  private static Use pinOf(ProgramThread thread) {
    Wait wait = thread.wait;
    if (wait != null && wait.resource() instanceof Initializers.Claim) {
      return WAITS_FOR_INITIALIZERS_PIN ? Use.AWAITS_INITIALIZER : Use.NONE;
    } else if (Initializers.isRunBy(thread)) {
      return Use.IN_INITIALIZER;
    }
    return (MONITORS_PIN && thread.held.hasMonitor()) ? Use.HOLDS_MONITOR : Use.NONE;
  }
}
