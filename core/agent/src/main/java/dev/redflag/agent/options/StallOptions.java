package dev.redflag.agent.options;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

  static StallOptions of(Map<Option, String> texts) throws OptionException {
    String max = texts.get(Option.MAX_STALL);
    return new StallOptions(
        Options.flag(Option.EARLY_TIMEOUTS, texts), max == null ? -1 : millis(max));
  }

  static long millis(String text) throws OptionException {
    Matcher time = Pattern.compile("([0-9]{1,9})(ms|s|m|h|)").matcher(text);
    if (!time.matches()) {
      throw OptionException.invalid(Option.MAX_STALL.key(), text, "a time like 100ms, 2s or 1m");
    }
    long unit =
        switch (time.group(2)) {
          case "ms" -> 1;
          case "m" -> 60_000;
          case "h" -> 3_600_000;
          default -> 1_000;
        };
    return Long.parseLong(time.group(1)) * unit;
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
