package dev.redflag.agent.mode.datacollider;

import org.jspecify.annotations.NullMarked;

/**
 * Notices when a program does no work, and when it becomes busy again. Times are in nanoseconds.
 */
@NullMarked
final class IdlePhases {
  /** The processor time of a process is too coarse for shorter periods. */
  private static final long MIN_PERIOD = 100_000_000;

  private static final long MIN_PHASE = 5_000_000_000L;

  /** A program that uses less than this part of one core is idle. */
  private static final double IDLE = 0.1;

  /** A program that uses more than this part of one core is busy. */
  private static final double BUSY = 0.5;

  /** A JVM that uses less than this part of one core does little but its own housekeeping. */
  private static final double DORMANT = 0.01;

  private long minuteStart;
  private long usedInMinute;
  private boolean dormant;
  private long lastTime;
  private long lastProcessorTime;

  /** The idle time since the program was last busy. */
  private long idle;

  IdlePhases(long now, long processorTime) {
    minuteStart = now;
    lastTime = now;
    lastProcessorTime = processorTime;
  }

  /**
   * Takes the program's processor time so far, and returns true if an idle phase has just ended. A
   * time that is not positive is unknown, and is ignored.
   */
  boolean update(long now, long processorTime) {
    long period = now - lastTime;
    if (period < MIN_PERIOD || processorTime <= 0) {
      return false;
    }
    double load = (processorTime - lastProcessorTime) / (double) period;
    countMinute(now, processorTime - lastProcessorTime);
    lastTime = now;
    lastProcessorTime = processorTime;
    boolean ended = load > BUSY && idle >= MIN_PHASE;
    if (load > BUSY) {
      idle = 0;
    } else if (load < IDLE) {
      idle += period;
    }
    return ended;
  }

  private void countMinute(long now, long used) {
    usedInMinute += used;
    boolean hasWorked = usedInMinute >= DORMANT * Account.MINUTE;
    if (hasWorked || now - minuteStart >= Account.MINUTE) {
      dormant = !hasWorked;
      minuteStart = now;
      usedInMinute = 0;
    }
  }

  /** Returns true if the program has done next to nothing for a minute. */
  boolean isDormant() {
    return dormant;
  }
}
