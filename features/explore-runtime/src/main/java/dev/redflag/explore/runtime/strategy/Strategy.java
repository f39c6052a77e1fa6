package dev.redflag.explore.runtime.strategy;

import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.runtime.mode.replay.StaleChoice;
import java.util.List;
import org.jspecify.annotations.Nullable;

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
   * Returns a blocked thread that takes the next step instead of a ready one, if there is one.
   *
   * @param ready the candidates; may be empty
   * @param waiting the blocked and the stalled threads
   * @param now the virtual time
   */
  default @Nullable WakeUp wakeEarly(
      List<ProgramThread> ready, List<ProgramThread> waiting, long now) {
    return null;
  }

  /** Returns true if this strategy has repeated a recorded schedule up to its last step. */
  default boolean hasReplayedAll() {
    return false;
  }

  /** Returns true if no ready thread may run yet, because a stalled one should be next. */
  default boolean waitsForOutside(List<ProgramThread> waiting) {
    return false;
  }

  /** Returns false if {@link #chooseStale} never chooses a read. */
  default boolean readsStale() {
    return false;
  }

  /**
   * Returns the older value that a read returns, or null for the latest one.
   *
   * @param utmost the oldest and longest-lasting choice that the memory model allows
   */
  default @Nullable StaleChoice chooseStale(StaleChoice utmost) {
    return null;
  }
}
