package dev.redflag.explore.runtime.model;

import org.jspecify.annotations.Nullable;

/**
 * What a blocked thread waits for.
 *
 * @param object the monitor of a {@link Kind#NOTIFICATION}, or the {@link Resource}
 * @param deadline the virtual time at which the wait ends, or {@link #NEVER}
 */
public record Wait(Kind kind, @Nullable Object object, long deadline) {
  /** The deadline of a wait without a timeout. */
  public static final long NEVER = Long.MAX_VALUE;

  /** Converts a duration to the nearest whole number of milliseconds. */
  public static long roundToMillis(long nanos) {
    return (nanos / 500_000 + 1) / 2;
  }

  /** What ends a wait before its deadline. An interrupt ends all kinds but {@link #RESOURCE}. */
  public enum Kind {
    /** A call of {@code notify}. The thread has released the monitor. */
    NOTIFICATION,
    /** A call of {@code unpark}. */
    PERMIT,
    /** Nothing, because the thread sleeps. */
    TIME,
    /** A resource that becomes available. */
    RESOURCE
  }

  /** Something whose state the scheduler asks for before each step, under its lock. */
  public interface Resource {
    /** Returns true if a thread that waits for this resource can continue. */
    boolean isAvailable();

    /** Returns the only thread that can make this resource available, if there is one. */
    @Nullable ProgramThread owner();

    /** Returns true if a client in another process could make this resource available. */
    default boolean awaitsClient() {
      return false;
    }

    /** Returns the words that follow "waits for" in a report. */
    String description();
  }

  /** Returns the resource, if the thread waits for one. */
  public @Nullable Resource resource() {
    return kind == Kind.RESOURCE ? (Resource) object : null;
  }
}
