package dev.redflag.explore.search;

import dev.redflag.explore.runtime.schedule.Ending;
import org.jspecify.annotations.Nullable;

/** Why a schedule that did not end may be correct, so that its hang is only suspected. */
enum Doubt {
  WORKS(
      "Its threads still change their data, so this may be long work, and is no failure.",
      "it has schedules that may never end; the option for lets the search go on",
      2),
  SLEEPS(
      "No schedule has ended sooner, so this may be a long wait, and does not fail the run.",
      "it has schedules that may never end; the option for lets the search go on",
      3),
  LISTENS(
      "A client in another process could end this wait, so this does not fail the run.",
      "it waits for a client in another process; start the client in this JVM to go on",
      20);

  /** The sentence that the failure gets. */
  final String note;

  /** Why a search stops that has too many such schedules. */
  final String reason;

  /** The number of such schedules at which a search stops that has the default limits. */
  final int limit;

  Doubt(String note, String reason, int limit) {
    this.note = note;
    this.reason = reason;
    this.limit = limit;
  }

  /**
   * Returns the doubt about the end of a schedule, if there is one.
   *
   * @param hasPassed whether another schedule of the subject has passed
   */
  static @Nullable Doubt of(Ending ending, boolean hasPassed) {
    if (!(ending instanceof Ending.Hang hang)) {
      return null;
    }
    return switch (hang.cause()) {
      case OVERRUN -> WORKS;
      case OVERDUE -> hasPassed ? null : SLEEPS;
      case UNSERVED -> LISTENS;
      case CYCLE, BLOCKED, SPIN, LEFT_BEHIND -> null;
    };
  }
}
