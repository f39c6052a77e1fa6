package dev.redflag.agent.mode.datacollider;

import org.jspecify.annotations.NullMarked;

/**
 * The recent load of the JIT compilers. It is a moving average, because the JVM counts a long
 * compilation only when it ends. Times are in nanoseconds.
 */
@NullMarked
final class CompilerLoad {
  private static final double MEMORY = 4e9;
  private static final double SATURATED = 0.5;

  private final MovingRate load;

  CompilerLoad(long now, long compilerTime) {
    load = new MovingRate(MEMORY, now, compilerTime);
  }

  void update(long now, long compilerTime) {
    load.update(now, compilerTime);
  }

  /** Returns true if the program is waiting for the compilers, as it does while it warms up. */
  boolean isSaturated() {
    return load.get() > SATURATED;
  }
}
