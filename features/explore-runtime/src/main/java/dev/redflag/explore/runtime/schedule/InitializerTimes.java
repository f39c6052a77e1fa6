package dev.redflag.explore.runtime.schedule;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The real time that class initializers take, without the initializers that they cause. Guarded by
 * the scheduler's lock.
 */
public final class InitializerTimes {
  /** A class, and how long its initializer has run. */
  public record Cost(String className, long millis) {}

  private static final class Running {
    final String name;
    final @Nullable Running outer;
    final long start = System.nanoTime();
    long nested;

    Running(String name, @Nullable Running outer) {
      this.name = name;
      this.outer = outer;
    }
  }

  private final Map<String, Running> innermost = new HashMap<>();
  private @Nullable Cost slowest;

  /** Notes that a thread, given by its id, starts an initializer. */
  public void begin(String thread, String className) {
    innermost.put(thread, new Running(className, innermost.get(thread)));
  }

  /** Notes that the innermost initializer of a thread has ended. */
  public void end(String thread) {
    Running ended = innermost.remove(thread);
    if (ended != null) {
      long nanos = measure(ended);
      if (ended.outer != null) {
        ended.outer.nested += nanos;
        innermost.put(thread, ended.outer);
      }
    }
  }

  private long measure(Running initializer) {
    long nanos = System.nanoTime() - initializer.start;
    long millis = (nanos - initializer.nested) / VirtualClock.NANOS_PER_MILLI;
    if (slowest == null || millis > slowest.millis) {
      slowest = new Cost(initializer.name.replace('/', '.'), millis);
    }
    return nanos;
  }

  /** Returns the slowest initializer, which may still be running. */
  @Nullable Cost slowest() {
    for (Running initializer : innermost.values()) {
      measure(initializer);
    }
    return slowest;
  }
}
