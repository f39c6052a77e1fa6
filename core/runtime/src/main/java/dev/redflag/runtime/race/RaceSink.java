package dev.redflag.runtime.race;

/**
 * Takes race records as they are made. Called in the racing thread, with the runtime's hooks off
 * for it; must not throw, and holds no lock while application code runs.
 */
public interface RaceSink {
  /** A race whose record any thread can make later. */
  interface Captured {
    /** Returns the record of the race. */
    RaceRecord describe();
  }

  /**
   * A race was found.
   *
   * @param record the two accesses
   * @param repeat whether a race of the same variable and sites was recorded before
   */
  void race(RaceRecord record, boolean repeat);

  /** Takes a race that was recorded before and has now occurred in a further test. */
  default void inFurtherTest(Captured occurrence) {
    race(occurrence.describe(), true);
  }

  /** Runs work that a race makes necessary, but that its thread does not have to wait for. */
  default void defer(Runnable work) {
    work.run();
  }

  /** Returns when the races that this sink has received so far have been reported. */
  default void drain() {}
}
