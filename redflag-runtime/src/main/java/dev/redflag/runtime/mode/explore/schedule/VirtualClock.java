package dev.redflag.runtime.mode.explore.schedule;

import dev.redflag.runtime.mode.explore.model.ProgramThread;

/**
 * The time of one schedule. It stands still while threads run, except that reading it takes a
 * microsecond. Free threads see the real time plus an offset, so that time does not run backwards
 * for a thread that outlives its schedule.
 */
public final class VirtualClock {
  public static final long NANOS_PER_MILLI = 1_000_000;

  private static final long NANOS_PER_READ = 1_000;

  /**
   * How often the JDK can read the clock between two steps before it advances. Whether the JDK
   * reads it at all can depend on what was initialized before, which must not change a replay.
   */
  private static final int FREE_JDK_READS = 100;

  private static volatile long offset;

  /** The difference between the time since 1970 and {@link #now}. */
  private final long toEpoch;

  /** Written by the thread that has the turn, or under the lock if none has it. */
  private volatile long now;

  private int jdkReads;

  /** Creates a clock with the initial values of {@code nanoTime} and {@code currentTimeMillis}. */
  public VirtualClock(long nanos, long epochMillis) {
    this.now = nanos;
    this.toEpoch = epochMillis * NANOS_PER_MILLI - nanos;
  }

  /** Returns {@code System.nanoTime} as free threads see it. */
  public static long freeNanos() {
    return System.nanoTime() + offset;
  }

  /** Returns {@code System.currentTimeMillis} as free threads see it. */
  public static long freeMillis() {
    return System.currentTimeMillis() + offset / NANOS_PER_MILLI;
  }

  /** Returns how far the time of free threads is ahead of the real time. */
  public static long offsetNanos() {
    return offset;
  }

  /** Returns the time after a delay. A delay of more than a hundred years never ends. */
  public static long deadline(long start, long delayNanos) {
    return delayNanos > Long.MAX_VALUE / 2 ? ProgramThread.NEVER : start + delayNanos;
  }

  /** Converts milliseconds to nanoseconds without overflow. */
  public static long toNanos(long millis) {
    return millis > Long.MAX_VALUE / NANOS_PER_MILLI ? Long.MAX_VALUE : millis * NANOS_PER_MILLI;
  }

  /** Returns the time without advancing it. */
  public long now() {
    return now;
  }

  /** Converts a time of this clock to nanoseconds since 1970. */
  public long toEpochNanos(long time) {
    return time + toEpoch;
  }

  /** Returns the time for the program or the JDK, and advances it. */
  public long read(boolean byJdk) {
    jdkReads += byJdk ? 1 : 0;
    if (!byJdk || jdkReads > FREE_JDK_READS) {
      advanceTo(now + NANOS_PER_READ);
    }
    return now;
  }

  void onStep() {
    jdkReads = 0;
  }

  void advanceTo(long time) {
    now = Math.max(now, time);
  }

  /** Lets the time of free threads continue from this clock. */
  void handOver() {
    offset = Math.max(offset, now - System.nanoTime());
  }
}
