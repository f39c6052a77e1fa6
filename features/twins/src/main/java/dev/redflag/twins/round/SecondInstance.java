package dev.redflag.twins.round;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The framework's object that holds the second twin's test instance. It may be created early. */
public final class SecondInstance {
  private final String test;
  private final Supplier<Object> factory;
  private volatile @Nullable Object early;

  public SecondInstance(String test, Supplier<Object> factory) {
    this.test = test;
    this.factory = factory;
  }

  /** Returns the name of the test. */
  public String test() {
    return test;
  }

  void createEarly() {
    try {
      early = factory.get();
    } catch (Throwable failure) {
      // The twin tries again, and reports its failure.
    }
  }

  /** Returns the object that was created early, once, and otherwise a new one. */
  public Object take() {
    Object created = early;
    early = null;
    return created == null ? factory.get() : created;
  }
}
