package dev.redflag.agent.mode.datacollider;

/**
 * Watches the compilers after a batch, in case the batch costs more than the code that it
 * discarded: the time that they work beyond their usual share is lost. This cannot be measured in a
 * program that compiles much of the time anyway, as at its start.
 *
 * <p>Used by one thread at a time.
 */
final class Recovery {
  /** How long it is watched, in nanoseconds. */
  static final long WATCHED = 2_000_000_000L;

  /** The share of its time that a JVM compiles whose program has warmed up, at most. */
  private static final double WARM = 0.2;

  private boolean watching;
  private long start;
  private long compiled;
  private double usual;
  private long lost;

  /**
   * A batch is over.
   *
   * @param charged what was already charged for its discarded code
   * @param now when, in nanoseconds
   * @param compiling the time that the JVM has spent on compiling, in nanoseconds
   * @param usualShare the share of its time that it compiles without a batch
   */
  void begin(long charged, long now, long compiling, double usualShare) {
    watching = usualShare <= WARM;
    start = now;
    compiled = compiling;
    usual = usualShare;
    lost = charged;
  }

  /** Whether a batch is watched. */
  boolean isWatching() {
    return watching;
  }

  /**
   * Looks, some time later.
   *
   * @return what is lost, in nanoseconds, since the last time that this was said
   */
  long look(long now, long compiling) {
    if (!watching) {
      return 0;
    }
    long lasted = now - start;
    long before = lost;
    long more = compiling - compiled - (long) (lasted * usual);
    lost = Math.max(lost, Math.min(lasted, more));
    watching = lasted < WATCHED;
    return lost - before;
  }
}
