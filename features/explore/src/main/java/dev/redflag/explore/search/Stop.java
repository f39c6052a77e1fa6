package dev.redflag.explore.search;

import dev.redflag.analysis.explore.ExploredTest.Stopped;
import dev.redflag.analysis.explore.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Why a search ends.
 *
 * @param reason for an early end, its cause and what would let the search go on
 */
record Stop(Stopped kind, @Nullable Reason reason, Sequel sequel) {
  /** How the subject's exploration may continue. */
  enum Sequel {
    NONE,
    /** A new JVM searches on, because the state of this one is spoiled. */
    NEW_JVM,
    /** The search starts again, with a new JVM for each schedule. */
    JVM_PER_SCHEDULE,
    /** This JVM has run its one schedule, and another one runs the next. */
    NEXT_SCHEDULE
  }

  static final Stop FAILURE = new Stop(Stopped.FAILURE, null, Sequel.NONE);
  static final Stop SCHEDULES = new Stop(Stopped.SCHEDULES, null, Sequel.NONE);
  static final Stop NOTHING_NEW = new Stop(Stopped.NOTHING_NEW, null, Sequel.NONE);
  static final Stop TIME = new Stop(Stopped.TIME, null, Sequel.NONE);
  static final Stop NEXT_SCHEDULE = new Stop(Stopped.TIME, null, Sequel.NEXT_SCHEDULE);
  static final Stop SKIPPED =
      new Stop(Stopped.NOT_EXPLORED, Reason.of("it skips itself"), Sequel.NONE);
  static final Stop ONE_THREAD =
      new Stop(Stopped.NOT_EXPLORED, Reason.NO_SECOND_THREAD, Sequel.NONE);
  static final Stop NOT_REPEATABLE =
      new Stop(
          Stopped.NOT_EXPLORED,
          Reason.of("it cannot be repeated in one JVM"),
          Sequel.JVM_PER_SCHEDULE);
  static final Stop SKIPPED_IF_LATE =
      early("it skips itself if a thread is late; remove that assumption to go on");
  static final Stop LAST_WAS_ENDLESS =
      early("its last schedule did not end; raise the option for to see whether it hangs");
  static final Stop LEAKS_THREADS =
      new Stop(
          Stopped.TIME,
          Reason.of("it leaves too many threads behind; end them in its tear-down to go on"),
          Sequel.NEW_JVM);
  static final Stop DAMAGED =
      new Stop(
          Stopped.TIME,
          Reason.of("a failure has damaged its state; reset that state in its set-up to go on"),
          Sequel.NEW_JVM);

  /** Returns an end before the limits. Reports give it the kind of a time limit, with a reason. */
  static Stop early(String reason) {
    return new Stop(Stopped.TIME, Reason.of(reason), Sequel.NONE);
  }
}
