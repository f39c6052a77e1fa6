package dev.redflag.runtime.clock;

import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.NullMarked;

/**
 * Counts what the FastTrack paper compares: vector clocks allocated, and operations whose cost
 * grows with the number of threads.
 */
@NullMarked
public final class ClockCounts {
  private static final class Counter {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long VALUE = UNSAFE.objectFieldOffset(Counter.class, "value");
    static final Counter ALLOCATIONS = new Counter();
    static final Counter OPERATIONS = new Counter();

    volatile long value;

    void increment() {
      UNSAFE.getAndAddLong(this, VALUE, 1);
    }
  }

  /** Set before the program starts. */
  private static boolean enabled;

  private ClockCounts() {}

  /** Starts counting, which makes all threads write to the same memory. */
  public static void enable() {
    enabled = true;
  }

  /** Returns true if the run counts. */
  public static boolean isEnabled() {
    return enabled;
  }

  /** Counts a new vector clock of a thread, a sync object or a location. */
  public static void countAllocation() {
    if (enabled) {
      Counter.ALLOCATIONS.increment();
    }
  }

  /** Counts a join or comparison of whole vector clocks. */
  public static void countOperation() {
    if (enabled) {
      Counter.OPERATIONS.increment();
    }
  }

  /** Returns the number of vector clocks allocated. */
  public static long allocations() {
    return Counter.ALLOCATIONS.value;
  }

  /** Returns the number of operations on whole vector clocks. */
  public static long operations() {
    return Counter.OPERATIONS.value;
  }
}
