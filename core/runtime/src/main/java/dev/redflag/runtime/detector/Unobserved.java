package dev.redflag.runtime.detector;

import org.jspecify.annotations.NullMarked;

/** What code may do whose memory accesses no hook reports. Traces store these constants. */
@NullMarked
public final class Unobserved {
  /** The code is observed after all, or it shares nothing between threads. */
  public static final int NOTHING = 0;

  /** It writes, but learns nothing from other threads. Printing is an example. */
  public static final int WRITES = 1;

  /** It reads and writes. */
  public static final int COMMUNICATES = 2;

  /** It also learns how far other threads have come, as a failed {@code tryLock} does. */
  public static final int INSPECTS_THREADS = 3;

  /** Not an effect: the thread calls a logger, whose synchronization is incidental. */
  public static final int LOGGING_STARTS = 4;

  /** Not an effect: the call of the logger has returned. */
  public static final int LOGGING_ENDS = 5;

  private Unobserved() {}
}
