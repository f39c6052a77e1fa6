package dev.redflag.explore.runtime.strategy;

import dev.redflag.explore.runtime.model.ProgramThread;
import java.util.List;

/**
 * PCT (Burckhardt and others, ASPLOS 2010). Each thread has one random priority, and the running
 * thread is demoted at a few random decisions.
 */
public final class PriorityChanges extends PriorityStrategy {
  private final int[] changes;
  private int decisions;

  /**
   * Creates the strategy.
   *
   * @param depth the number of orderings that a bug may need
   * @param length the expected number of steps that have several candidates
   */
  public PriorityChanges(long seed, int depth, int length) {
    super(seed);
    changes = new int[depth - 1];
    for (int i = 0; i < changes.length; i++) {
      changes[i] = 1 + dice.nextInt(length);
    }
  }

  @Override
  public void onArrival(ProgramThread thread) {
    if (thread.steps == 0) {
      thread.priority = dice.nextFraction();
    }
  }

  @Override
  public ProgramThread choose(List<ProgramThread> candidates) {
    if (candidates.size() > 1) {
      decisions++;
      for (int change : changes) {
        if (change == decisions) {
          demote(highest(candidates));
        }
      }
    }
    return highest(candidates);
  }
}
