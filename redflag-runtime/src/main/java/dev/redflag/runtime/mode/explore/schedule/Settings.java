package dev.redflag.runtime.mode.explore.schedule;

import java.util.Set;

/**
 * The inputs of one schedule, other than its strategy.
 *
 * @param program whether a whole program runs, and not a test. Its threads end with the schedule.
 * @param seed determines the program's random numbers, and how long a thread may spin
 * @param startNanos the initial value of {@code System.nanoTime}
 * @param startMillis the initial value of {@code System.currentTimeMillis}
 * @param outsiders how threads outside control affect the clock
 * @param limitMillis the real time after which the schedule is abandoned
 * @param toleratedExceptions the classes of uncaught exceptions that are not failures
 */
public record Settings(
    boolean program,
    long seed,
    long startNanos,
    long startMillis,
    Outsiders outsiders,
    long limitMillis,
    Set<String> toleratedExceptions) {

  /** What to assume about free threads that may wake a controlled one. */
  public enum Outsiders {
    /** Deadlines do not wait for them, but a hang does. A failure then needs confirmation. */
    ASSUME_QUIET,
    /** Deadlines are awaited in real time while such a thread is active, or while threads spin. */
    AWAIT,
    /** Nothing waits for them, because the schedule is known not to need them. */
    IGNORE
  }
}
