package dev.redflag.agent.mode.datacollider;

import org.jspecify.annotations.NullMarked;

/**
 * Notices that a run takes no samples, and says what one more class may then cost. That happens if
 * the hooks are in code that ran only at the start, or had to be removed. The account of the
 * instrumentation is then in debt for minutes, although no pause uses the other half of the budget.
 * Times are in nanoseconds.
 */
@NullMarked
final class Starvation {
  private static final long SECOND = 1_000_000_000L;
  private static final long PATIENCE = 5 * SECOND;

  /** Until then, code that one thread runs during a warm-up is taken for start-up code. */
  private static final long START_UP = 30 * SECOND;

  /** The whole budget, which is charged with the pauses and with all other costs. */
  private final Account whole;

  private final long start;
  private long lastSample;

  Starvation(double share, long start) {
    whole = new Account(share, start);
    this.start = start;
    lastSample = start;
  }

  void charge(long now, long nanos) {
    whole.charge(now, nanos);
  }

  /** Charges the time of the latest pauses, which is zero if there was no sample. */
  void chargePauses(long now, long nanos) {
    charge(now, nanos);
    lastSample = nanos > 0 ? now : lastSample;
  }

  /** Returns what one class may cost if a sample is overdue, and otherwise at most 0. */
  long credit(long now, boolean isIdle) {
    if (now - lastSample < PATIENCE) {
      return 0;
    } else if (now - start >= Account.MINUTE) {
      return isIdle ? 0 : whole.credit(now);
    }
    // An idle program keeps most of its first minute's budget for the load that may follow.
    return whole.leftInMinute(now) - (isIdle ? whole.limit() * 3 / 4 : 0);
  }

  boolean mayBeStarting(long now) {
    return now - start < START_UP;
  }
}
