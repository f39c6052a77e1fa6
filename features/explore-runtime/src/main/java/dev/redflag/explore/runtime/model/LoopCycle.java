package dev.redflag.explore.runtime.model;

import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * Notices that one execution of a loop goes round in a circle. The state after an iteration
 * consists of the loop's local variables, and of the numbers that the iteration has stored in
 * fields. As in Brent's algorithm, each state is compared with one that is saved at doubling
 * distances.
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

  /** A hash of the numbers that the current iteration has stored. */
  private long stored;

  /** Hashes of all states of the current round and of the last one, which a lap counter changes. */
  private long round;

  private long lastRound;

  /** The id of the loop that the other fields describe. */
  private int current;

  /** Notes that the thread may be about to start another execution of a loop. */
  public void onEntry(int loop) {
    if (loop == current) {
      reset();
    }
  }

  private void select(int loop) {
    if (loop != current) {
      current = loop;
      reset();
    }
  }

  private void reset() {
    savedReference = null;
    distance = FIRST_DISTANCE;
    sinceSaved = 0;
    rounds = 0;
    stored = 0;
  }

  /** Notes a number that a loop stores in a field. */
  public void onStore(int loop, long value) {
    select(loop);
    stored = Dice.mix(stored + 1) + value;
  }

  /**
   * Notes the state after an iteration.
   *
   * @param reference the loop's variable of a reference type, if it has one
   * @param variables a hash of its other variables
   */
  @SuppressWarnings("ReferenceEquality")
  public void onIteration(int loop, @Nullable Object reference, long variables) {
    select(loop);
    long numbers = Dice.mix(variables) + stored;
    stored = 0;
    round = Dice.mix(round) + numbers;
    sinceSaved++;
    if (savedReference != null && numbers == savedNumbers && savedReference.get() == reference) {
      rounds = (sinceSaved == distance && round == lastRound) ? Math.min(ROUNDS, rounds + 1) : 1;
      startRound(sinceSaved);
    } else if (sinceSaved >= distance) {
      savedReference = new WeakReference<>(reference);
      savedNumbers = numbers;
      rounds = 0;
      startRound(2 * distance);
    }
  }

  private void startRound(long length) {
    distance = length;
    sinceSaved = 0;
    lastRound = round;
    round = 0;
  }

  /** Returns true if many equal rounds have led back to one state. */
  public boolean isCircling() {
    return rounds == ROUNDS;
  }
}
