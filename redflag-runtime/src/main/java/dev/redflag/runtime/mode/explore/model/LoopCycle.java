package dev.redflag.runtime.mode.explore.model;

import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the local variables of one execution of a loop go round in a circle. As in Brent's
 * algorithm, it compares each state with one that it saves at doubling distances.
 */
public final class LoopCycle {
  /** A sweep over a ring may take a few rounds, and change what its variables do not show. */
  private static final int ROUNDS = 64;

  /** Most loops end before a state is saved. */
  private static final int FIRST_DISTANCE = 16;

  private @Nullable WeakReference<?> savedReference;
  private long savedNumbers;
  private long distance = FIRST_DISTANCE;
  private long sinceSaved;
  private int rounds;

  /** Starts another execution of a loop. */
  public void reset() {
    savedReference = null;
    distance = FIRST_DISTANCE;
    sinceSaved = 0;
    rounds = 0;
  }

  /**
   * Notes the state after an iteration, and returns true if many rounds of equal length have led
   * back to one state.
   *
   * @param reference the loop's variable of a reference type, if it has one
   * @param numbers a hash of its other variables
   */
  public boolean repeats(@Nullable Object reference, long numbers) {
    sinceSaved++;
    if (savedReference != null && numbers == savedNumbers && savedReference.get() == reference) {
      rounds = sinceSaved == distance ? Math.min(ROUNDS, rounds + 1) : 1;
      distance = sinceSaved;
      sinceSaved = 0;
    } else if (sinceSaved >= distance) {
      savedReference = new WeakReference<>(reference);
      savedNumbers = numbers;
      distance *= 2;
      sinceSaved = 0;
      rounds = 0;
    }
    return rounds == ROUNDS;
  }
}
