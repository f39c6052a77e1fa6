package dev.redflag.runtime.mode.explore.schedule;

import dev.redflag.runtime.mode.explore.model.Point;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How a schedule ended. */
public sealed interface Ending {
  /** The program or test finished without a failure. */
  record Passed() implements Ending {}

  /** The schedule was given up, which is not a failure. */
  record Abandoned(String reason) implements Ending {}

  /** An exception was not caught, or the test failed. */
  record Thrown(String threadId, Throwable error) implements Ending {}

  /** A thread called {@code System.exit} or {@code Runtime.halt} with a status other than 0. */
  record Exited(String threadId, int status, Point point) implements Ending {}

  /** No thread could run, and no deadline was pending. */
  record Hang(List<Blocked> threads) implements Ending {}

  /**
   * One thread of a hang.
   *
   * @param point the last point that the thread reached
   * @param awaited the monitor, the thread to join, or the blocker of a park
   * @param owner the thread that holds the awaited lock
   * @param ownerEnded whether that thread has ended
   */
  record Blocked(
      String threadId,
      Point point,
      Kind kind,
      @Nullable Object awaited,
      @Nullable Thread owner,
      boolean ownerEnded) {
    /** How a thread is blocked. */
    public enum Kind {
      MONITOR,
      WAIT,
      PARK
    }
  }

  /** Returns true if the schedule failed. */
  default boolean isFailure() {
    return !(this instanceof Passed) && !(this instanceof Abandoned);
  }
}
