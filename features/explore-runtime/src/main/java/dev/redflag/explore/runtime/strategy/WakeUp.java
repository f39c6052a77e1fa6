package dev.redflag.explore.runtime.strategy;

import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.Wait;

/** The decision to continue a blocked thread that nothing has woken. */
public record WakeUp(ProgramThread thread, Kind kind) {
  /** Why the thread continues. */
  public enum Kind {
    /** The clock advances to its deadline, while the other threads stall. */
    TIMEOUT,
    /**
     * The clock advances to its deadline, because the other threads have worked for a long time.
     */
    HASTY,
    /** Its wait returns without a reason, as the specification allows. */
    SPURIOUS
  }

  /** Returns true if project code has called a wait that may return spuriously. */
  public static boolean mayBeSpurious(ProgramThread thread) {
    String called = thread.call.subject;
    if (thread.awaits(Wait.Kind.NOTIFICATION)) {
      return called.equals("Object.wait") || called.equals("TimeUnit.timedWait");
    }
    boolean interruptible =
        called.startsWith("Condition.await") && !called.endsWith("Uninterruptibly");
    return thread.awaits(Wait.Kind.PERMIT)
        && (called.startsWith("LockSupport.park") || interruptible);
  }
}
