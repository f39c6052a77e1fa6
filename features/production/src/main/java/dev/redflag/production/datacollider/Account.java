package dev.redflag.production.datacollider;

import dev.redflag.production.runtime.sampling.WaitBudget;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.NullMarked;

/**
 * A share of the time, both of the whole run and of the last minute. So a cheap hour does not pay
 * for an expensive minute, and a debt is repaid in full. Times are in nanoseconds.
 */
@NullMarked
final class Account {
  static final long MINUTE = 60_000_000_000L;

  private record Charge(long time, long nanos) {}

  private final double share;

  private final Deque<Charge> recent = new ArrayDeque<>();
  private long start;
  private long spentRecently;
  private long spent;

  Account(double share, long start) {
    this.share = share;
    this.start = start;
  }

  void charge(long now, long nanos) {
    expire(now);
    if (nanos > 0) {
      recent.add(new Charge(now, nanos));
      spentRecently += nanos;
      spent += nanos;
    }
  }

  /** Gives up the credit that a period has earned. */
  void forfeit(long now, long period) {
    charge(now, (long) (share * period));
  }

  /** Returns what may be spent now. A debt is negative. */
  long credit(long now) {
    long elapsed = Math.max(WaitBudget.LEAST_NANOS, now - start);
    return Math.min((long) (share * elapsed) - spent, leftInMinute(now));
  }

  /** Returns what the last minute has left of its share, whatever the whole run has cost. */
  long leftInMinute(long now) {
    expire(now);
    return limit() - spentRecently;
  }

  /** Returns what may be spent now if half of a minute's share is granted in advance. */
  long advance(long now) {
    return Math.max(credit(now), limit() / 2 - spent);
  }

  /** Returns the largest possible credit. */
  long limit() {
    return (long) (share * MINUTE);
  }

  private void expire(long now) {
    while (!recent.isEmpty() && now - recent.getFirst().time() >= MINUTE) {
      spentRecently -= recent.removeFirst().nanos();
    }
  }
}
