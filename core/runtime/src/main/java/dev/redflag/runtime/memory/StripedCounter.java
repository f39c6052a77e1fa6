package dev.redflag.runtime.memory;

import org.jspecify.annotations.NullMarked;

/** An exact counter that several threads can increment without sharing a cache line. */
@NullMarked
public final class StripedCounter {
  /** The number of stripes. */
  public static final int STRIPES = 8;

  /** Longs per stripe, which fill one cache line. */
  private static final int STRIDE = 8;

  private final long[] counts = new long[STRIPES * STRIDE];

  /** Increments the stripe of a thread id, and returns that stripe's new count. */
  public long increment(int thread) {
    long offset = Memory.LONGS + (long) (thread % STRIPES) * STRIDE * Long.BYTES;
    return Memory.U.getAndAddLong(counts, offset, 1) + 1;
  }

  /** Returns the count of one stripe. */
  public long get(int stripe) {
    return counts[stripe * STRIDE];
  }
}
