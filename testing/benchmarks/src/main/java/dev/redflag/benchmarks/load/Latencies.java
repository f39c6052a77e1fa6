package dev.redflag.benchmarks.load;

import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.NullMarked;

/**
 * A thread-safe histogram of latencies with a resolution of 1%. It keeps its state in a JDK class,
 * so a detector finds nothing to sample in it.
 */
@NullMarked
final class Latencies {
  private static final double BUCKET = Math.log(1.01);

  private final AtomicLongArray counts = new AtomicLongArray(bucket(Long.MAX_VALUE) + 1);

  private static int bucket(long nanos) {
    return (int) (Math.log((double) Math.max(1, nanos)) / BUCKET);
  }

  void record(long nanos) {
    counts.incrementAndGet(bucket(nanos));
  }

  /** Returns the window of the requests since the last call, and starts the next one. */
  Window endWindow(long elapsedNanos, long cpuNanos) {
    long[] taken = new long[counts.length()];
    long requests = 0;
    for (int i = 0; i < taken.length; i++) {
      taken[i] = counts.getAndSet(i, 0);
      requests += taken[i];
    }
    int bucket = 0;
    for (long faster = taken[0]; faster * 100 < requests * 99; faster += taken[bucket]) {
      bucket++;
    }
    return new Window(
        elapsedNanos / (double) requests, cpuNanos / (double) requests, Math.exp(bucket * BUCKET));
  }
}
