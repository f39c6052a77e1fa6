package dev.redflag.production.datacollider;

import org.jspecify.annotations.NullMarked;

/**
 * Measures what the JIT compilers spend after a retransformation, until they are quiet again. The
 * program runs slower code for that time. Times are in nanoseconds.
 */
@NullMarked
final class Recompilation {

  /** Discarded code is first profiled again, so the compilers may not start at once. */
  private static final long SHORTEST = 2_000_000_000L;

  /** Later compilations are more likely caused by a change of the load. */
  private static final long LONGEST = Account.MINUTE / 2;

  private final long start;
  private final long compiledBefore;
  private final double usualShare;
  private long charged;

  /**
   * Starts to measure.
   *
   * @param usualShare the share of the time that the compilers needed before
   */
  Recompilation(long now, long compilerTime, double usualShare) {
    this.start = now;
    this.compiledBefore = compilerTime;
    this.usualShare = usualShare;
  }

  /** Returns the cost that has arisen since the last call. */
  long takeCost(long now, long compilerTime) {
    long total = compilerTime - compiledBefore - (long) (usualShare * (now - start));
    long more = Math.max(0, total - charged);
    charged += more;
    return more;
  }

  boolean isOver(long now, boolean compilersAreQuiet) {
    return now - start >= (compilersAreQuiet ? SHORTEST : LONGEST);
  }
}
