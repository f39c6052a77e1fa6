package dev.redflag.runtime.thread;

import org.jspecify.annotations.NullMarked;

/**
 * The time that all threads together may spend on the stack traces of accesses. It is a balance
 * that grows with the elapsed time, up to a limit. A less useful trace must leave more of it
 * unspent.
 *
 * <p>Threads use it without synchronization, so a charge can be lost.
 */
@NullMarked
public final class StackBudget {
  /** The budget of this JVM. */
  public static final StackBudget JVM = new StackBudget(System.nanoTime(), HistorySize.share());

  private static final long CAPACITY_NANOS = 150_000_000;

  /** A trace that seems to take longer was interrupted by a collection or by the scheduler. */
  private static final long MAX_CHARGE_NANOS = 250_000;

  /** Why a trace is wanted, from the most to the least useful. */
  public enum Purpose {
    /** No thread has a trace of the site. */
    UNTRACED_SITE(0),

    /** The thread has taken few traces. */
    YOUNG_THREAD(30_000_000),

    REPETITION(110_000_000);

    private final long reserveNanos;

    Purpose(long reserveNanos) {
      this.reserveNanos = reserveNanos;
    }
  }

  /** The balance grows by one part in this many of the elapsed time. */
  private final int share;

  /** The time at which the balance was, or will be, zero. */
  private long emptyAt;

  /** Creates a full budget that grows by one part in {@code share} of the elapsed time. */
  public StackBudget(long now, int share) {
    this.share = share;
    emptyAt = now - CAPACITY_NANOS * share;
  }

  /** Returns true if the balance allows a trace for this purpose. */
  public boolean affords(Purpose purpose, long now) {
    return now - emptyAt > purpose.reserveNanos * share;
  }

  /** Charges a trace that was taken between two times. */
  public void charge(long start, long end) {
    long unspent = Math.max(0, Math.min(start - emptyAt, CAPACITY_NANOS * share));
    emptyAt = start - unspent + Math.min(end - start, MAX_CHARGE_NANOS) * share;
  }
}
