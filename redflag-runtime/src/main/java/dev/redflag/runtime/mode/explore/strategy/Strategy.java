package dev.redflag.runtime.mode.explore.strategy;

import dev.redflag.runtime.mode.explore.model.ProgramThread;
import java.util.List;

/** Makes the decisions of one schedule. The scheduler calls it under its lock. */
public interface Strategy {
  /**
   * Returns the thread that takes the next step. The list is not empty, and the oldest is first.
   */
  ProgramThread choose(List<ProgramThread> candidates);

  /** Returns the thread that {@code notify} wakes. There are at least two. */
  ProgramThread chooseWaiter(List<ProgramThread> waiters);

  /** Reports that a thread has a new pending operation. */
  default void onArrival(ProgramThread thread) {}

  /** Reports that a thread yields or spins, so that others should run first. */
  default void demote(ProgramThread thread) {}

  /**
   * Returns true if the candidates of the next step include the threads that wait for a deadline.
   * Choosing one of them advances the clock.
   */
  default boolean wantsTimers() {
    return false;
  }
}
