package dev.redflag.runtime.thread;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What is known about when a thread runs, from which Redflag decides whether another thread works
 * alone.
 */
@NullMarked
public final class Activity {
  /** Who a thread works for. */
  public enum Role {
    /** The JVM or native code started it. It is expected to run no checked code. */
    SYSTEM,

    /** Java code started it, and its stack trace has not been examined yet. */
    STARTED,

    /** It may run the program's code. */
    PROGRAM,

    /** It keeps house for a test runner or the JDK, and runs no test. */
    RUNNER
  }

  public volatile Role role = Role.SYSTEM;

  /** True if the test runner had the thread before its first test or class. */
  public volatile boolean precedesTests;

  /** The slow paths that the thread may take before it reviews the phase. */
  public int untilReview;

  /** The accesses that the thread has skipped outside the inlined checks. */
  public long skippedAccesses;

  /** The JDK class from which the thread is waiting for a task, if it is. Owned by the thread. */
  public @Nullable Class<?> taskSource;

  /** Whether the thread just ends after a timeout; null until needed. Owned by the thread. */
  public @Nullable Boolean isPlainWorker;

  /** True while the thread is parked as an idle worker. */
  public volatile boolean parked;

  /** True if the thread was unparked or interrupted since it last returned from a park. */
  public volatile boolean woken;

  Activity() {}
}
