package dev.redflag.explore.runtime.schedule;

import dev.redflag.runtime.mode.replay.Rules;
import java.util.Set;

/**
 * The inputs of one schedule, other than its strategy.
 *
 * @param seed determines the program's random numbers, and how long a thread may spin
 * @param startNanos the initial value of {@code System.nanoTime}
 * @param startMillis the initial value of {@code System.currentTimeMillis}
 * @param patience for how many repeated steps working threads let time advance only at its real
 *     speed
 * @param limitMillis the real time after which the schedule is abandoned
 * @param leaks the ids of the threads that are aborted if they outlive the test
 * @param clientMillis the real time for which a schedule that cannot continue waits for a client in
 *     another process, or 0 if the subject is known to need none
 */
public record Settings(
    Kind kind,
    long seed,
    long startNanos,
    long startMillis,
    Rules rules,
    long patience,
    long limitMillis,
    Set<String> leaks,
    long clientMillis) {
  /** The time for which a schedule waits for a client that may well come. */
  public static final long CLIENT_MILLIS = 10_000;

  /** The earliest start of a program's clock. */
  public static final long NANOS_ORIGIN = 1_000_000_000_000L;

  /** What a schedule runs. */
  public enum Kind {
    /** A whole program. Its threads end with the schedule. */
    PROGRAM,
    /** One test. The threads that it leaves behind take part in later schedules. */
    TEST,
    /** The code between tests. It waits in real time, has no time limit, and never fails. */
    SET_UP
  }

  /** Returns the settings for the code between tests. */
  public static Settings ofSetUp(long seed) {
    long nanos = VirtualClock.nextStart();
    Rules rules = new Rules(Rules.Granularity.COARSE, Long.MAX_VALUE, Set.of(), Set.of());
    return new Settings(
        Kind.SET_UP,
        seed,
        nanos,
        VirtualClock.toMillis(nanos),
        rules,
        Long.MAX_VALUE,
        Long.MAX_VALUE,
        Set.of(),
        0);
  }

  /** Returns true if time must not outrun working threads, or threads outside control. */
  public boolean patient() {
    return patience > 0;
  }

  /**
   * Returns what varies the hash codes of enum constants and classes. It derives from the start of
   * the clock that a schedule file stores, and is 0 for the files of releases that did not vary
   * these codes.
   */
  public static long constantSalt(long startNanos) {
    return (startNanos - NANOS_ORIGIN) >>> 30;
  }

  public boolean isProgram() {
    return kind == Kind.PROGRAM;
  }

  public boolean isSetUp() {
    return kind == Kind.SET_UP;
  }
}
