package java.redflag;

import dev.redflag.explore.runtime.schedule.Values;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What project code calls with the result of a read or a call; see {@link Values#isAwaited}. */
@NullMarked
public final class ExploreValueHook {
  private ExploreValueHook() {}

  /** Reports a boolean. */
  public static void value(boolean value, @Nullable String read) {
    if (Values.isAwaited(read)) {
      Values.record(value);
    }
  }

  /** Reports a char. */
  public static void value(char value, @Nullable String read) {
    if (Values.isAwaited(read)) {
      Values.record(value);
    }
  }

  /** Reports an int, a short or a byte. */
  public static void value(int value, @Nullable String read) {
    if (Values.isAwaited(read)) {
      Values.record(value);
    }
  }

  /** Reports a long. */
  public static void value(long value, @Nullable String read) {
    if (Values.isAwaited(read)) {
      Values.record(value);
    }
  }

  /** Reports a float. */
  public static void value(float value, @Nullable String read) {
    if (Values.isAwaited(read)) {
      Values.record(value);
    }
  }

  /** Reports a double. */
  public static void value(double value, @Nullable String read) {
    if (Values.isAwaited(read)) {
      Values.record(value);
    }
  }

  /** Reports a reference. */
  public static void value(@Nullable Object value, @Nullable String read) {
    if (Values.isAwaited(read)) {
      Values.record(value);
    }
  }
}
