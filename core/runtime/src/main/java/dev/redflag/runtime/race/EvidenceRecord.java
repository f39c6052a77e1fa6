package dev.redflag.runtime.race;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What supports a finding that the observed schedule did not show as a data race.
 *
 * @param claim what is claimed
 * @param witness the schedule that leads to the problem, one sentence per step; may be empty
 * @param steps the lock operations of a deadlock, or the calls of a check-then-act
 * @param fix the repair as a clause, if there is a specific one
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@NullMarked
public record EvidenceRecord(
    Claim claim, String[] witness, StepRecord[] steps, @Nullable String fix) {
  /** What a finding claims. */
  public enum Claim {
    /** The witness is a schedule in which the two accesses race. */
    PREDICTED_RACE,
    /** Only locks order the two accesses, but there is no witness. */
    SUSPECTED_RACE,
    /** Threads take locks in a cyclic order. */
    POSSIBLE_DEADLOCK,
    /** The witness is a schedule that ends in the deadlock. */
    PREDICTED_DEADLOCK,
    /** The threads are deadlocked now. */
    ACTUAL_DEADLOCK,
    /** Another thread can update a container between a check and the action that depends on it. */
    CHECK_THEN_ACT,
    /** A check-then-act that only stores a computed value. */
    CACHE_FILL
  }

  /** The part that a step plays. */
  public enum Role {
    HOLDS,
    WANTS,
    CHECK,
    ACT,
    OTHER
  }

  /**
   * One operation of one thread.
   *
   * @param subject the name of the lock, or the method that was called
   * @param stack the stack trace, innermost frame first; empty if it is not known
   */
  @SuppressWarnings("ArrayRecordComponent")
  public record StepRecord(Role role, String thread, String subject, StackTraceElement[] stack) {}

  /** Returns the evidence of a race that only locks ordered. Without a witness it is suspected. */
  public static EvidenceRecord ofRace(String[] witness) {
    Claim claim = witness.length > 0 ? Claim.PREDICTED_RACE : Claim.SUSPECTED_RACE;
    return new EvidenceRecord(claim, witness, new StepRecord[0], null);
  }
}
