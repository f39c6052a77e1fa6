package dev.redflag.production.datacollider;

import dev.redflag.text.Plural;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Notices the minutes in which a run takes less than a fifth of the samples that it takes even
 * while it is in debt. Each minute is judged alone, so that a good hour cannot hide the hours
 * without a sample. Times are in nanoseconds.
 */
@NullMarked
final class Shortfall {
  private static final long SECOND = 1_000_000_000L;

  /** A shorter run is not judged, because most of it may be the start of the program. */
  private static final long SHORTEST_RUN = 30 * SECOND;

  /** The length of a gap at which the user is warned. */
  private static final long GAP = 2 * Account.MINUTE;

  /** A server whose load comes and goes gets one warning in this time. */
  private static final long BETWEEN_WARNINGS = 60 * Account.MINUTE;

  private static final String CAUSE =
      " The program was mostly idle, or instrumenting its busy code costs more than option 'budget' allows.";

  private final double rate;
  private final long start;

  /** The time and the number of samples at the latest update. */
  private long latest;

  private long samples;
  private long minuteStart;
  private long samplesBeforeMinute;

  /** The poor minutes since the last good one, and their samples. */
  private long gap;

  private long samplesInGap;

  /** The total length of the gaps that were long enough for a warning. */
  private long inGaps;

  private long nextWarning;

  /**
   * Starts to judge a run.
   *
   * @param rate the samples per second that the options and the budget for pauses allow
   */
  Shortfall(double rate, long start) {
    this.rate = rate;
    this.start = start;
    latest = start;
    minuteStart = start;
    nextWarning = start;
  }

  /** Takes the number of samples so far, and returns a warning that is due now. */
  synchronized @Nullable String update(long now, long samplesSoFar) {
    latest = now;
    samples = samplesSoFar;
    long minute = now - minuteStart;
    if (minute < Account.MINUTE) {
      return null;
    }
    long inMinute = samples - samplesBeforeMinute;
    minuteStart = now;
    samplesBeforeMinute = samples;
    if (!isTooFew(inMinute, minute)) {
      gap = 0;
      samplesInGap = 0;
      return null;
    }
    boolean wasCounted = gap >= GAP;
    gap += minute;
    samplesInGap += inMinute;
    if (gap < GAP) {
      return null;
    }
    inGaps += wasCounted ? minute : gap;
    if (now - nextWarning < 0) {
      return null;
    }
    nextWarning = now + BETWEEN_WARNINGS;
    return "datacollider took only "
        + Plural.of(samplesInGap, "sample")
        + " in the last "
        + gap / Account.MINUTE
        + " minutes, so it is not finding races."
        + CAUSE;
  }

  /** Returns a warning for the report, if the whole run or a part of it had too few samples. */
  synchronized @Nullable String describeRun() {
    long elapsed = latest - start;
    if (elapsed >= SHORTEST_RUN && isTooFew(samples, elapsed)) {
      return "datacollider took only "
          + Plural.of(samples, "sample")
          + " in "
          + elapsed / SECOND
          + " s, so this run says little about races."
          + CAUSE;
    }
    if (inGaps == 0) {
      return null;
    }
    return "datacollider took almost no samples in "
        + inGaps / Account.MINUTE
        + " of "
        + elapsed / Account.MINUTE
        + " minutes, so this run says little about races in that time."
        + CAUSE;
  }

  private boolean isTooFew(long taken, long nanos) {
    long seconds = nanos / SECOND;
    return 5.0 * taken < Math.min(1, rate) * seconds;
  }
}
