package dev.redflag.explore.tests;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs one test class in a worker JVM, with the framework that is on its class path. */
public interface TestLauncher {
  /**
   * Runs a class with the {@linkplain TestNode#parameters parameters} that it has in the test JVM.
   */
  void run(Class<?> type, Map<String, String> parameters) throws ReflectiveOperationException;

  /** Returns the first failure that the framework has reported so far, if there is one. */
  @Nullable Throwable firstFailure();
}
