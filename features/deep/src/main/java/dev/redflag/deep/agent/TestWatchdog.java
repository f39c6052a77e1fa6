package dev.redflag.deep.agent;

import org.jspecify.annotations.Nullable;

/** Decides when a repeated test takes far longer than in the ordinary run. It reads no clock. */
final class TestWatchdog {
  /** A test that keeps moving gets this many times its patience, because rehearsals are slow. */
  private static final int MOVING_FACTOR = 10;

  private @Nullable Object watched;
  private @Nullable Object position;
  private long started;
  private long moved;

  /**
   * Takes a sample, and returns true if the test must be stopped.
   *
   * @param running stands for what is running, and changes with each test and set-up
   * @param present where its threads are
   * @param patience how long they may stay there, in milliseconds like the time
   */
  boolean isOverdue(Object running, Object present, long patience, long now) {
    if (!running.equals(watched)) {
      watched = running;
      started = now;
      moved = now;
    } else if (!present.equals(position)) {
      moved = now;
    }
    position = present;
    return now - moved > patience || now - started > MOVING_FACTOR * patience;
  }
}
