package dev.redflag.explore.runtime.strategy;

import dev.redflag.explore.runtime.model.ProgramThread;
import java.util.List;

/**
 * POS (Yuan, Yang and Gu, CAV 2018). Each pending operation has a random priority, which is drawn
 * again when a conflicting operation runs.
 */
public class PartialOrderSampling extends PriorityStrategy {
  public PartialOrderSampling(long seed) {
    super(seed);
  }

  @Override
  public void onArrival(ProgramThread thread) {
    thread.priority = dice.nextFraction();
  }

  @Override
  public final ProgramThread choose(List<ProgramThread> candidates) {
    ProgramThread chosen = highest(candidates);
    for (int i = 0; i < candidates.size(); i++) {
      ProgramThread other = candidates.get(i);
      if (other != chosen && other.conflictsWith(chosen)) {
        onConflict(other, chosen);
      }
    }
    return chosen;
  }

  /** Reports that an operation runs that conflicts with the pending operation of a thread. */
  protected void onConflict(ProgramThread thread, ProgramThread running) {
    thread.priority = dice.nextFraction();
  }
}
