package dev.redflag.agent.mode.frameworks.platform;

import dev.redflag.agent.tests.Reflective;
import org.jspecify.annotations.Nullable;

/** Runs a Jupiter test with its set-up and tear-down, outside the engine's own call. */
public final class JupiterTests {
  private JupiterTests() {}

  /** Runs a test with a new instance and a new context, and throws its failure. */
  public static void runAnew(Object descriptor, Object parentContext, @Nullable Object executor) {
    runAndCleanUp(descriptor, Reflective.get(descriptor, "prepare", parentContext), executor);
  }

  /**
   * Runs a test in a context that the engine does not know, closes that, and throws the failure.
   */
  public static void runAndCleanUp(Object descriptor, Object fresh, @Nullable Object executor) {
    try {
      runPrepared(descriptor, fresh, executor);
    } finally {
      Reflective.call(descriptor, "cleanUp", fresh);
    }
  }

  /**
   * Runs a test in a prepared context, and throws its failure, which some versions only collect.
   */
  public static void runPrepared(Object descriptor, Object context, @Nullable Object executor) {
    Object collector = Reflective.get(context, "getThrowableCollector");
    if (Reflective.call(collector, "getThrowable") == null) {
      Reflective.call(descriptor, "execute", context, executor);
    }
    Reflective.call(collector, "assertEmpty");
  }
}
