package dev.redflag.runtime.thread;

import org.jspecify.annotations.NullMarked;

/**
 * What is known about when a thread runs, from which Redflag decides whether another thread works
 * alone. Several threads access these fields without synchronization. A stale value can change
 * which accesses are skipped, but never a happens-before edge.
 */
@NullMarked
public final class Activity {
  /** Who a thread works for. */
  public enum Role {
    /** The JVM or native code started it. It counts only while it runs checked code. */
    SYSTEM,

    /** Java code started it, and its stack trace has not been examined yet. */
    STARTED,

    /** It may run the program's code. */
    PROGRAM,

    /** It keeps house for a test runner or the JDK, and runs no test. */
    RUNNER
  }

  public Role role = Role.SYSTEM;

  /** What the thread skips now. Set it through {@link ThreadState#skip}. */
  public Skipped skipped = Skipped.NOTHING;

  /** True if no other thread of the program was alive when this one began to skip. */
  public boolean sole;

  /** True once the thread has been allowed to skip accesses. */
  public boolean hasSkipped;

  /** The slow paths that the thread may take before it reviews the phase. */
  public int untilReview;

  /** The accesses that the thread has skipped outside the inlined checks. */
  public long skippedAccesses;

  /** When the thread was last seen to run, by {@link System#nanoTime}; 0 if never. */
  public long ranAt;

  /** When the thread was unparked or interrupted; 0 if it has parked since. */
  public long wokenAt;

  /** When the thread's last park ends by itself; 0 if it has no timeout. */
  public long parkedUntil;

  /** The thread's CPU time at {@link #observedAt}. */
  public long cpuNanos;

  /** When another thread last read this thread's CPU time. */
  public long observedAt;

  Activity() {}
}
