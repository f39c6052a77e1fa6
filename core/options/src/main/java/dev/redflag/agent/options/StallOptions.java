package dev.redflag.agent.options;

import org.jspecify.annotations.NullMarked;

/**
 * How late exploration lets a thread be, and which of the resulting failures fail the run.
 *
 * @param earlyTimeouts whether any schedule may end sleeps and timeouts early
 * @param maxMillis the value of the option {@code max-stall}, or -1 without it
 */
@NullMarked
public record StallOptions(boolean earlyTimeouts, long maxMillis) {
  private static final long SEARCHED_MILLIS = 1_000;

  static StallOptions of(OptionValues values) {
    return new StallOptions(
        values.isOn(Option.EARLY_TIMEOUTS),
        values.has(Option.MAX_STALL) ? values.number(Option.MAX_STALL) : -1);
  }

  /** Returns the longest stall of one thread that a search tries. */
  public long searchedMillis() {
    return (earlyTimeouts && maxMillis >= 0) ? maxMillis : Math.max(SEARCHED_MILLIS, maxMillis);
  }

  /** Returns the longest stall whose failure fails the run. */
  public long failingMillis() {
    return (earlyTimeouts && maxMillis < 0) ? Long.MAX_VALUE : Math.max(0, maxMillis);
  }
}
