package dev.redflag.explore.runtime.model;

/**
 * Seeded random numbers (SplitMix64). The JDK's generators are instrumented, so they do not suit.
 */
public final class Dice {
  /** The distance between consecutive states. */
  public static final long GAMMA = 0x9E3779B97F4A7C15L;

  private long state;

  public Dice(long seed) {
    this.state = seed;
  }

  /** Returns a well-mixed function of a number. */
  public static long mix(long value) {
    long z = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
    return z ^ (z >>> 31);
  }

  /** Maps random bits to a number that is at least 0 and less than 1. */
  public static double toFraction(long bits) {
    return (bits >>> 11) * 0x1.0p-53;
  }

  public long nextLong() {
    state += GAMMA;
    return mix(state);
  }

  /** Returns a number that is at least 0 and less than 1. */
  public double nextFraction() {
    return toFraction(nextLong());
  }

  /** Returns a number that is at least 0 and less than the bound. */
  public int nextInt(int bound) {
    return (int) (nextFraction() * bound);
  }
}
