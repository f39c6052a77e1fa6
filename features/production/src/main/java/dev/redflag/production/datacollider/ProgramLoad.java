package dev.redflag.production.datacollider;

import org.jspecify.annotations.NullMarked;

/**
 * The recent load of the program and of its JIT compilers, which decides how much of its share the
 * budget earns. Both are moving averages, because the JVM counts a long compilation only when it
 * ends. Times are in nanoseconds.
 */
@NullMarked
final class ProgramLoad {
  private static final double MEMORY = 4e9;
  private static final double SATURATED = 0.5;
  private static final double QUIET = 0.25;

  /** A program that uses this part of one core is fully active. */
  private static final double BUSY = 0.25;

  /** A program is idle below this activity. */
  private static final double IDLE = 0.2;

  /**
   * The income during a warm-up. Time taken from the compilers prolongs it, and so costs requests
   * at the program's later, higher rate.
   */
  private static final double WARM_UP_INCOME = 0.5;

  private final MovingRate processor;
  private MovingRate compilers;
  private double activity = 1;

  ProgramLoad(long now, long processorTime, long compilerTime) {
    processor = new MovingRate(MEMORY, now, processorTime);
    compilers = new MovingRate(MEMORY, now, compilerTime);
  }

  /** Takes the times used so far. A processor time that is not positive is unknown. */
  void update(long now, long processorTime, long compilerTime) {
    compilers.update(now, compilerTime);
    if (processorTime > 0) {
      processor.update(now, processorTime);
      activity = Math.max(0, Math.min(1, processor.get() / BUSY));
    }
    if (activity < IDLE) {

      compilers = new MovingRate(MEMORY, now, compilerTime); // Idle time would hide a warm-up.
    }
  }

  /** Returns the recent share of the time in which the compilers were working. */
  double compilerShare() {
    return compilers.get();
  }

  /**
   * Returns true if a retransformation would neither abort nor hide much of the compilers' work.
   */
  boolean areCompilersQuiet() {
    return compilers.get() < QUIET;
  }

  /** Returns true if the program is waiting for the compilers. */
  boolean isWarmingUp() {
    return compilers.get() > SATURATED;
  }

  /**
   * Returns the part of its share that the budget earns now. An idle program earns next to nothing:
   * its future hot code still looks cheap, and savings would instrument all of it.
   */
  double income() {
    return isWarmingUp() ? WARM_UP_INCOME * activity : activity;
  }
}
