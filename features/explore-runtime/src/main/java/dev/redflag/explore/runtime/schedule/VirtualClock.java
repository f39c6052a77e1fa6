package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.runtime.memory.Memory;
import org.jspecify.annotations.Nullable;

/**
 * The time of one schedule, from which all of Java's clocks are derived. It stands still while
 * threads run, except that reading it takes a microsecond. It <em>flows</em> with the real time
 * while the schedule waits for something outside. Threads without a model see the real time plus an
 * offset, which keeps them from lagging behind the clock of a test.
 */
public final class VirtualClock {
  public static final long NANOS_PER_MILLI = 1_000_000;
  private static final long NANOS_PER_READ = 1_000;
  private static final long NOW = Memory.offset(VirtualClock.class, "now");
  private static final long STILL = Long.MIN_VALUE;

  /**
   * How often the JDK can read the clock between two steps before it advances. Whether the JDK
   * reads it at all can depend on what was initialized before, which must not change a replay.
   */
  private static final int FREE_JDK_READS = 100;

  /** The difference between the two clocks of all tests in this JVM, in milliseconds. */
  private static final long MILLIS_TO_EPOCH =
      System.currentTimeMillis() + 2 - Math.floorDiv(System.nanoTime(), NANOS_PER_MILLI);

  /** The clock of the latest test or set-up. */
  private static volatile @Nullable VirtualClock shared;

  private static volatile long offset;

  /** The difference between the time since 1970 and {@link #now}. */
  private final long toEpoch;

  /** Only grows. */
  private volatile long now;

  /** The difference from the real time while the clock flows, and otherwise {@link #STILL}. */
  private volatile long flowOffset = STILL;

  private int jdkReads;

  /** Creates a clock with the initial values of {@code nanoTime} and {@code currentTimeMillis}. */
  public VirtualClock(long nanos, long epochMillis) {
    this.now = nanos;
    this.toEpoch = epochMillis * NANOS_PER_MILLI - nanos;
  }

  /** Returns {@code System.nanoTime} as threads without a model see it. */
  public static long freeNanos() {
    long real = System.nanoTime();
    VirtualClock clock = shared;
    if (clock != null && clock.now - real > offset) {
      offset = clock.now - real;
    }
    return real + offset;
  }

  /** Returns the nanoseconds since 1970 as threads without a model see them. */
  public static long freeEpochNanos() {
    return freeNanos() + MILLIS_TO_EPOCH * NANOS_PER_MILLI;
  }

  /** Returns the {@code nanoTime} at which the next test or set-up starts. */
  public static long nextStart() {
    return (Math.floorDiv(freeNanos(), NANOS_PER_MILLI) + 1) * NANOS_PER_MILLI;
  }

  /** Returns the {@code currentTimeMillis} that belongs to a result of {@link #nextStart}. */
  public static long toMillis(long startNanos) {
    return startNanos / NANOS_PER_MILLI + MILLIS_TO_EPOCH;
  }

  /** Returns the time after a delay. A delay of more than a hundred years never ends. */
  public static long deadline(long start, long delayNanos) {
    return delayNanos > Long.MAX_VALUE / 2 ? Wait.NEVER : start + delayNanos;
  }

  /** Converts milliseconds to nanoseconds without overflow. */
  public static long toNanos(long millis) {
    return millis > Long.MAX_VALUE / NANOS_PER_MILLI ? Long.MAX_VALUE : millis * NANOS_PER_MILLI;
  }

  /** Returns the time. */
  public long now() {
    long difference = flowOffset;
    if (difference != STILL) {
      advanceTo(System.nanoTime() + difference);
    }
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
    return now();
  }

  void onStep() {
    jdkReads = 0;
  }

  void advanceTo(long time) {
    long seen = now;
    while (time > seen && !Memory.U.compareAndSetLong(this, NOW, seen, time)) {
      seen = now;
    }
  }

  /** Lets the clock flow, as if it had done so since a moment of the real time. */
  public void flowSince(long realNanos) {
    if (flowOffset == STILL) {
      flowOffset = now - realNanos;
    }
  }

  /** Ends the flow. */
  void stop() {
    if (flowOffset != STILL) {
      advanceTo(now());
      flowOffset = STILL;
    }
  }

  /** Makes this the clock that later tests, and threads without a model, continue. */
  void share() {
    shared = this;
  }
}
