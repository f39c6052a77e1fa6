package dev.redflag.production.datacollider;

/**
 * What the hooks that are there cost as long as they are: their passes are counted for a moment,
 * and are taken to be as many at any other time. Where hot code has them they may cost more than
 * all batches.
 *
 * <p>Used by one thread at a time.
 */
final class HookCost {
  /** What one pass costs, about, with what the compiler cannot do around it. */
  private static final long PASS_NANOS = 5;

  /**
   * The counting time after which a count has lost most of its weight, because the load changes.
   */
  private static final double MEMORY_NANOS = 5e8;

  private MovingRate passes = new MovingRate(MEMORY_NANOS, 0, 0);

  /**
   * There are other hooks from now on, of which nothing is known yet.
   *
   * @param passesNow how often threads passed hooks so far while they were counted
   * @param waitedNow for how long they were counted so far, in nanoseconds
   */
  void woven(long passesNow, long waitedNow) {
    passes = new MovingRate(MEMORY_NANOS, waitedNow, passesNow);
  }

  /** Learns what was counted, as of {@link #woven}. */
  void learn(long passesNow, long waitedNow) {
    passes.update(waitedNow, passesNow);
  }

  /** The part of a thread's time that hooks take, from 0 on; more than 1 where several pass. */
  double share() {
    return passes.get() * PASS_NANOS;
  }
}
