package dev.redflag.explore.runtime.strategy;

import dev.redflag.explore.runtime.model.Dice;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.runtime.mode.replay.StaleChoice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs the candidate with the highest priority. Normal priorities lie between 0 and 1. A demoted
 * thread goes below all others, so threads that spin take turns.
 */
public abstract class PriorityStrategy implements Strategy {
  /** With early timeouts, one step in this many may end a sleep or a timed wait. */
  private static final int TIMER_PERIOD = 8;

  /** With spurious wake-ups, one step in this many ends a wait. */
  private static final int SPURIOUS_PERIOD = 2;

  private static final int MAX_SPURIOUS = 3;

  /** One of this many reads that could be stale is stale. The seed selects a period. */
  private static final int[] STALE_PERIODS = {2, 2, 4, 16, 64};

  /** This bound also lets every loop see an opaque or stronger write eventually. */
  private static final int MAX_STALE = 16;

  protected final Dice dice;
  private final Pollers pollers = new Pollers();
  private int spuriousLeft;
  private int staleLeft;
  private int stalePeriod;
  private boolean hasty = true;

  /** How far early timeouts may still advance the clock. */
  private long earlyNanosLeft;

  private double lowest = -1;

  protected PriorityStrategy(long seed) {
    this.dice = new Dice(seed);
  }

  /** Lets sleeps and timeouts end although other threads could still run, by this long in total. */
  public final void allowEarlyTimeouts(long nanos) {
    earlyNanosLeft = nanos;
  }

  /** Lets a few of the waits that project code calls return spuriously. */
  public final void allowSpuriousWakeUps() {
    spuriousLeft = MAX_SPURIOUS;
  }

  /** Lets a few reads return older values. */
  public final void allowStaleReads() {
    staleLeft = MAX_STALE;
    stalePeriod = STALE_PERIODS[dice.nextInt(STALE_PERIODS.length)];
  }

  @Override
  public final boolean readsStale() {
    return stalePeriod > 0;
  }

  @Override
  public final @Nullable StaleChoice chooseStale(StaleChoice utmost) {
    if (staleLeft == 0 || dice.nextInt(stalePeriod) != 0) {
      return null;
    }
    staleLeft--;
    return utmost.with(1 + dice.nextInt(utmost.age()), utmost.lasts() && dice.nextInt(2) == 0);
  }

  /** Keeps busy threads from advancing the clock for a poller. */
  public final void forbidHaste() {
    hasty = false;
  }

  /** Returns true if this strategy holds a thread back for as long as another can run. */
  protected boolean holds(ProgramThread thread) {
    return false;
  }

  protected static ProgramThread highest(List<ProgramThread> candidates) {
    ProgramThread best = candidates.get(0);
    for (int i = 1; i < candidates.size(); i++) {
      best = candidates.get(i).priority > best.priority ? candidates.get(i) : best;
    }
    return best;
  }

  @Override
  public final ProgramThread chooseWaiter(List<ProgramThread> waiters) {
    return waiters.get(dice.nextInt(waiters.size()));
  }

  @Override
  public final void demote(ProgramThread thread) {
    thread.priority = --lowest;
  }

  @Override
  public final @Nullable WakeUp wakeEarly(
      List<ProgramThread> ready, List<ProgramThread> waiting, long now) {
    for (int i = 0; spuriousLeft > 0 && i < waiting.size(); i++) {
      if (WakeUp.mayBeSpurious(waiting.get(i)) && dice.nextInt(SPURIOUS_PERIOD) == 0) {
        spuriousLeft--;
        return new WakeUp(waiting.get(i), WakeUp.Kind.SPURIOUS);
      }
    }
    if (ready.isEmpty()) {
      return null;
    }
    ProgramThread next = highest(ready);
    if (earlyNanosLeft > 0 && dice.nextInt(TIMER_PERIOD) == 0) {
      for (ProgramThread thread : waiting) {
        boolean mayEnd =
            thread.deadline() != Wait.NEVER && thread.deadline() - now <= earlyNanosLeft;
        next = (mayEnd && thread.priority > next.priority) ? thread : next;
      }
      if (next.isBlocked()) {
        earlyNanosLeft -= next.deadline() - now;
        return new WakeUp(next, WakeUp.Kind.TIMEOUT);
      }
    }
    if (holds(next)) {
      return pollers.onStall(waiting, now);
    }
    WakeUp due = pollers.onBusyStep(waiting, now);
    return (due != null && due.kind() == WakeUp.Kind.HASTY && !hasty) ? null : due;
  }
}
