package dev.redflag.twins.round;

import org.jspecify.annotations.Nullable;

/** What the twins need to know about the rehearsals of the option {@code rows}. */
public interface Rehearsing {
  /** Keeps the calls of a test from being rehearsed. */
  void exclude(String test);

  /** Returns the handler that the current thread is to use for a mock. */
  Object handlerOf(Object handler, Object settings, @Nullable Object invocation);

  /** Returns true once a call was repeated. */
  boolean hasRehearsed();

  /** Returns true if a rehearsal can explain a failure of the current thread's test. */
  boolean explainsFailure();

  /** Counts a failure that is reported as a skip, and returns the message of that skip. */
  String excuse(String test, Throwable failure);
}
