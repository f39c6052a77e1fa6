package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.LockSites;
import dev.redflag.explore.runtime.model.Point;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How a schedule ended. */
public sealed interface Ending {
  /** The program or test finished without a failure. */
  record Passed() implements Ending {}

  /** The schedule was given up, which is not a failure. */
  record Abandoned(String reason) implements Ending {
    /** The reason if the schedule has reached {@link Settings#limitMillis}. */
    public static final String TIME_LIMIT = "schedules that exceeded their time limit";
  }

  /** An exception was not caught, or the test failed. */
  record Thrown(String threadId, Throwable error) implements Ending {}

  /** A thread called {@code System.exit} or {@code Runtime.halt} with a status other than 0. */
  record Exited(String threadId, int status, Point point) implements Ending {}

  /** Some threads would never have finished. */
  record Hang(Cause cause, List<Stuck> threads) implements Ending {}

  /** How the scheduler knows that a schedule hangs. */
  enum Cause {
    /** The threads wait for each other's locks. */
    CYCLE,
    /** No thread can run, and no deadline is pending. */
    BLOCKED,
    /** The threads repeat steps that change nothing. */
    SPIN,
    /** The threads have repeated steps, and have mostly slept, for at least ten minutes. */
    OVERDUE,
    /** The threads have repeated steps for too long, but may be doing finite work. */
    OVERRUN,
    /** No thread can do anything new, unless a client in another process connects. */
    UNSERVED,
    /** The test has returned, and nothing can wake threads that end in other schedules. */
    LEFT_BEHIND
  }

  /**
   * One thread of a hang.
   *
   * @param step the step that the thread would take next
   * @param awaited the monitor, the thread to join, the blocker of a park, or a {@link
   *     Wait.Resource}
   * @param owner the thread that holds the awaited lock
   * @param ownerEnded whether that thread has ended
   * @param stack the frames of a blocked thread; may be empty
   * @param locks the locks that a blocked thread holds
   * @param carrier its part in the hang if virtual threads have run out of carriers
   */
  record Stuck(
      Decision step,
      Kind kind,
      @Nullable Object awaited,
      @Nullable Thread owner,
      boolean ownerEnded,
      List<StackTraceElement> stack,
      List<LockSites.Held> locks,
      Carriers.Use carrier) {
    Stuck(
        Decision step,
        Kind kind,
        @Nullable Object awaited,
        @Nullable Thread owner,
        boolean ownerEnded) {
      this(step, kind, awaited, owner, ownerEnded, List.of(), List.of(), Carriers.Use.NONE);
    }

    Stuck using(Carriers.Use use) {
      return new Stuck(step, kind, awaited, owner, ownerEnded, stack, locks, use);
    }

    /** What a thread does instead of finishing. */
    public enum Kind {
      MONITOR,
      WAIT,
      PARK,
      RESOURCE,
      /** It keeps running. */
      LOOP
    }
  }

  /** Returns true if the schedule failed. */
  default boolean isFailure() {
    return !(this instanceof Passed) && !(this instanceof Abandoned);
  }
}
