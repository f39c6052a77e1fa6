package dev.redflag.agent.mode.frameworks.adapter;

import dev.redflag.instrument.tests.InterceptionPoint;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Translates between one test framework and one feature. An event passes through the adapters of
 * all features, and last through the one that follows and fails the tests. Each adapter passes on
 * the events that do not concern it.
 */
public interface FrameworkAdapter {
  /** Creates the adapters of one feature, when a framework first reaches a point. */
  interface Factory {
    FrameworkAdapter create(Framework framework, TestFeatures features);
  }

  /** A framework has reached a point, in a method with this receiver and these arguments. */
  @SuppressWarnings("ArrayRecordComponent") // It is never compared.
  record Event(
      InterceptionPoint point,
      @Nullable Object passed,
      Object receiver,
      @Nullable Object[] arguments) {
    /** Returns the value that the point passes, which must not be null. */
    public Object value() {
      return Objects.requireNonNull(passed);
    }

    public Object argument(int index) {
      return Objects.requireNonNull(arguments[index]);
    }

    /** Returns what makes a method without a result return at once, or else lets it run. */
    public @Nullable Object returnIf(boolean handled) {
      return handled ? null : passed;
    }
  }

  /** Returns the value with which the framework continues. */
  @Nullable Object intercept(Event event) throws Throwable;
}
