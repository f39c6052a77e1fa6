package dev.redflag.explore.search;

import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.Outcome;

/** What the outcome of a schedule means to its search. The first constant that applies decides. */
enum Meaning {
  /** The subject has skipped itself. */
  SKIPPED,
  /** The scheduler has given the schedule up, which says nothing about the subject. */
  ABANDONED,
  /** A schedule of the stalls did not end. No further stall is tried. */
  ENDLESS_STALL,
  /** The schedule waits for an outside client, as those that pass do. */
  UNSERVED,
  /** The schedule was cut off, but was no longer than those that pass may be. */
  CUT_OFF,
  /** The schedule did not end, and may or may not hang. */
  DOUBTFUL,
  PASSED,
  /** The schedule has failed while a thread was late. */
  LATE,
  FAILED;

  static Meaning of(Attempt.Kind kind, Outcome outcome, boolean skipped, Experience experience) {
    Doubt doubt = Doubt.of(outcome.ending(), experience.passes() > 0);
    if (skipped) {
      return SKIPPED;
    } else if (outcome.ending() instanceof Ending.Abandoned) {
      return ABANDONED;
    } else if (kind != Attempt.Kind.ORDINARY && Doubt.of(outcome.ending(), false) != null) {
      return ENDLESS_STALL;
    } else if (doubt != null && experience.explains(doubt, outcome)) {
      return doubt == Doubt.LISTENS ? UNSERVED : CUT_OFF;
    } else if (doubt != null) {
      return DOUBTFUL;
    } else if (!outcome.ending().isFailure()) {
      return PASSED;
    }
    return (kind == Attempt.Kind.STALL && Verifier.marginOf(outcome) > 0) ? LATE : FAILED;
  }

  /** Returns true if the schedule has run to its end. */
  boolean isComplete() {
    return this == PASSED || this == LATE || this == FAILED;
  }
}
