package dev.redflag.runtime.config;

import org.jspecify.annotations.NullMarked;

/**
 * When the rules for hot sites apply.
 *
 * @param uses the slow paths after which a site of a dependency is hot
 * @param period a thread considers freezing a variable at one in this many shared reads; a power of
 *     two that also scales the other delays
 * @param cellBits the binary logarithm of the number of young cells, at least 15
 * @param counted whether {@code --stats} counts what each rule did
 */
@NullMarked
public record HotLimits(int uses, int period, int cellBits, boolean counted) {
  /** Returns the limits of a user's run. */
  public static HotLimits standard(boolean counted) {
    return new HotLimits(1_024, 64, 21, counted);
  }

  /**
   * Returns limits near zero and a tiny ring, under which Redflag's own small test programs use
   * every rule.
   */
  public static HotLimits eager(boolean counted) {
    return new HotLimits(1, 1, 15, counted);
  }
}
