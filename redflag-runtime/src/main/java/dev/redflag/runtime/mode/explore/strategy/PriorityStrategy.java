package dev.redflag.runtime.mode.explore.strategy;

import dev.redflag.runtime.mode.explore.model.Dice;
import dev.redflag.runtime.mode.explore.model.ProgramThread;
import java.util.List;

/**
 * Runs the candidate with the highest priority. Normal priorities lie between 0 and 1. A demoted
 * thread goes below all others, so threads that spin take turns.
 */
public abstract class PriorityStrategy implements Strategy {
  /** With early timeouts, one step in this many may end a sleep or a timed wait. */
  private static final int TIMER_PERIOD = 8;

  protected final Dice dice;
  private boolean earlyTimeouts;
  private double lowest = -1;

  protected PriorityStrategy(long seed) {
    this.dice = new Dice(seed);
  }

  /** Lets sleeps and timeouts end although other threads could still run. */
  public final void allowEarlyTimeouts() {
    earlyTimeouts = true;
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
  public final boolean wantsTimers() {
    return earlyTimeouts && dice.nextInt(TIMER_PERIOD) == 0;
  }
}
