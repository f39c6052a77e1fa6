package dev.redflag.explore.worker;

/** Follows the time for which a JVM waits for its workers. */
public interface Supervisor {
  /** The supervisor that sets no limit and shows nothing. */
  Supervisor NONE = new Supervisor() {};

  /** Returns true if all exploration must end now. */
  default boolean isOverdue() {
    return false;
  }

  /** Returns true if exploration has a total time, which the tests compete for. */
  default boolean isLimited() {
    return false;
  }

  /** Reports, many times per second, that a worker is still busy. */
  default void onWait() {}

  /** Reports how many schedules the running search has finished. */
  default void onSchedules(long count) {}
}
