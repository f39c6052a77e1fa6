package dev.redflag.explore.runtime.schedule;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of one schedule.
 *
 * @param threads the threads by id, oldest first
 * @param outsideCause what happened outside the scheduler's control, if anything did
 * @param hasty whether time advanced although something might have happened first. A timeout may
 *     then have expired that would not expire in a real run.
 * @param survivors the ids of the threads that the schedule has started, and that have not ended
 * @param uncaught the classes of the tolerated exceptions that ended a thread
 * @param drewRandomNumbers whether another seed may give another result for the same steps
 * @param leftBusyThreads whether threads kept running long after the test had returned
 */
public record Outcome(
    Ending ending,
    Trace trace,
    Map<String, Thread> threads,
    @Nullable String outsideCause,
    boolean hasty,
    Set<String> survivors,
    Set<String> uncaught,
    boolean drewRandomNumbers,
    boolean leftBusyThreads) {
  /** Returns this outcome with another ending. */
  public Outcome endingIn(Ending other) {
    return new Outcome(
        other,
        trace,
        threads,
        outsideCause,
        hasty,
        survivors,
        uncaught,
        drewRandomNumbers,
        leftBusyThreads);
  }
}
