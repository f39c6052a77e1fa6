package dev.redflag.runtime.work;

import org.jspecify.annotations.Nullable;

/** Receives the events of test frameworks, in the framework's own thread. */
public interface TestListener {
  /**
   * Returns the value with which a framework continues at an interception point.
   *
   * @param receiver the object whose method has the point; for the call of a listener, its
   *     interface
   * @param arguments the arguments of that method
   */
  @Nullable Object intercept(
      @Nullable Object value, String point, Object receiver, @Nullable Object[] arguments)
      throws Throwable;

  /** From now on, a test that causes a race fails. */
  void failRacingTests();
}
