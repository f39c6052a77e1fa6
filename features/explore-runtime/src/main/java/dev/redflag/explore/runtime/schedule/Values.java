package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThreads;
import dev.redflag.explore.runtime.model.SchedulerLock;
import org.jspecify.annotations.Nullable;

/**
 * Records what the latest step has read or returned, for the story of a failure. It keeps no object
 * of the program, and calls none of its methods.
 */
public final class Values {
  private static final int MAX_LENGTH = 40;

  private static volatile boolean enabled;

  private Values() {}

  /** Sets whether values are recorded. */
  public static void enable(boolean wanted) {
    enabled = wanted;
  }

  /**
   * Returns true if the latest step is an operation of the current thread that has no value yet.
   *
   * @param read the text of the point of a read; null for the call that is returning
   */
  public static boolean isAwaited(@Nullable String read) {
    Scheduler scheduler = Turns.active();
    Decision step = (scheduler == null || !enabled) ? null : scheduler.trace().awaitingValue();
    if (step == null || (read != null && !(step.isAtPoint() && read.equals(step.point().text)))) {
      return false;
    }
    ProgramThread me = ProgramThreads.current();
    if (me == null || !me.controlled || !me.id.equals(step.thread())) {
      return false;
    }
    Point site = step.site();
    return read != null
        || (site.location.equals(me.call.location) && site.method.equals(me.call.method));
  }

  /** Records the value that {@link #isAwaited} has asked for, if a report can show it. */
  public static void record(@Nullable Object value) {
    Scheduler scheduler = Turns.active();
    Object copy = copyOf(value);
    SchedulerLock.lock();
    try {
      if (scheduler != null) {
        scheduler.trace().addValue(copy);
      }
    } finally {
      SchedulerLock.unlock();
    }
  }

  /** Numbers are formatted later, because that may use thread-local state. */
  static @Nullable Object copyOf(@Nullable Object value) {
    if (!enabled) {
      return null;
    } else if (value instanceof String text) {
      int length = Math.min(text.length(), MAX_LENGTH);
      return new StringBuilder("\"")
          .append(text, 0, length)
          .append(length < text.length() ? "...\"" : "\"")
          .toString();
    } else if (value instanceof Character character) {
      return new String(new char[] {'\'', character, '\''});
    } else if (value instanceof Enum<?> constant) {
      return constant.name();
    } else if (value instanceof Boolean flag) {
      return flag.toString();
    } else if (value instanceof Float number) {
      return Float.valueOf(number.floatValue());
    } else if (value instanceof Double number) {
      return Double.valueOf(number.doubleValue());
    } else if (value instanceof Long
        || value instanceof Integer
        || value instanceof Short
        || value instanceof Byte) {
      return Long.valueOf(((Number) value).longValue());
    }
    return value == null ? "null" : null;
  }
}
