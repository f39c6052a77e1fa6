package dev.redflag.twins.round;

/**
 * Decides when twins have waited too long. All times are in milliseconds.
 *
 * @param factor stretches the limits for a test that would fail at them
 */
record Patience(int factor) {
  /** What the twins that are neither at a gate nor at their end are doing. */
  enum Activity {
    COMPUTING,
    /** They sleep, wait for input, or wait for another thread of the test that can still act. */
    WAITING,
    /** They, and all other threads of the test, wait without a timeout. */
    STUCK
  }

  /** Where the other twin is, if only one is active. */
  enum Other {
    ACTIVE,
    AT_GATE,
    ENDED
  }

  enum Action {
    WAIT,
    OPEN_GATE,
    GIVE_UP
  }

  /**
   * Returns what to do now.
   *
   * @param lead how long the test ran until a twin last reached a new stage
   * @param lag the time since then
   * @param unchanged how long the twins have done the same thing in the same place
   */
  Action decide(Activity activity, Other other, long lead, long lag, long unchanged) {
    boolean waits = activity != Activity.COMPUTING;
    if (waits && other == Other.AT_GATE && unchanged > (1_000L * factor) + (2 * lead)) {
      return Action
          .OPEN_GATE; // The other twin may hold a lock or a transaction until its tear-down.
    }
    boolean isLeftBehind =
        waits && other == Other.ENDED && unchanged > (2_000L * factor) + (2 * lead);
    boolean isStuck = activity == Activity.STUCK && unchanged > 10_000L * factor;
    return (isLeftBehind || isStuck || lag > 60_000L * factor) ? Action.GIVE_UP : Action.WAIT;
  }
}
