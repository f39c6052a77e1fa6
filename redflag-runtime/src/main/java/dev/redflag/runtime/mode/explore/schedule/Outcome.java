package dev.redflag.runtime.mode.explore.schedule;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of one schedule.
 *
 * @param threads the threads by id, oldest first
 * @param outsideCause what happened outside the scheduler's control, if anything did
 */
public record Outcome(
    Ending ending,
    Trace trace,
    Map<String, Thread> threads,
    @Nullable String outsideCause,
    Haste haste) {

  /**
   * Whether time advanced although something might have happened first. A timeout may then have
   * expired that would not expire in a real run.
   */
  public enum Haste {
    NONE,
    /** Threads only read and yielded, so they were almost certainly waiting. */
    WHILE_YIELDING,
    /** Threads repeated other operations, or a free thread was active. */
    WHILE_WORKING
  }
}
