package dev.redflag.agent.mode.datacollider;

import dev.redflag.text.Plural;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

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

  /** The whole budget, which is charged with all costs as they were measured. */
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

  /**
   * Returns a warning if a run took less than a fifth of the samples that it takes even while it is
   * in debt.
   *
   * @param rate the samples per second that the options and the budget for pauses allow
   */
  static @Nullable String describe(long samples, long elapsed, double rate) {
    long seconds = elapsed / SECOND;
    if (elapsed < START_UP || 5 * samples >= Math.min(1, rate) * seconds) {
      return null;
    }
    return "datacollider took only "
        + Plural.of(samples, "sample")
        + " in "
        + seconds
        + " s, so this run says little about races. The program was mostly idle, or instrumenting its busy code costs more than option 'budget' allows.";
  }
}
