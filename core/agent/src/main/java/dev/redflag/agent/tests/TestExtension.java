package dev.redflag.agent.tests;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.runtime.thread.TestCase;
import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds to what happens around each test. Callers have the detector's hooks off. */
public interface TestExtension {
  /** The extension that changes nothing. */
  TestExtension NONE = new TestExtension() {};

  /**
   * What an extension adds to the result of a test.
   *
   * @param error the error that the test must fail with
   * @param findings the findings that count as the test's own, and that fail the run
   */
  record Addition(@Nullable AssertionError error, List<Finding> findings) {
    public static final Addition NONE = new Addition(null, List.of());
  }

  /** How a test has ended by itself. */
  enum Result {
    SUCCESSFUL,
    ABORTED,
    FAILED;

    public static Result of(boolean passed) {
      return passed ? SUCCESSFUL : FAILED;
    }
  }

  /** Thrown in place of a test whose result an extension has decided. */
  final class NotRun extends RuntimeException {
    private static final long serialVersionUID = 1;

    public NotRun() {
      super("Redflag has run this test in another JVM", null, false, false);
    }
  }

  /** Returns true if a node is skipped. */
  default boolean skipsNode(TestNode node) {
    return false;
  }

  /** Returns true if a test method, or a whole class if the method is null, is skipped. */
  default boolean skipsMethod(Class<?> type, @Nullable Method method) {
    return false;
  }

  /** Returns true if the build has not selected the test or the set-up method with this id. */
  default boolean isUnselected(String id) {
    return false;
  }

  /**
   * Returns true if a test passes without running, unless an error is added. The extension may run
   * it itself, which throws its failure.
   */
  default boolean replaces(TestNode node, Runnable ordinaryRun) {
    return false;
  }

  /** Returns true if the extension has reported what is known about the failure of a test. */
  default boolean hasExplained(String test) {
    return false;
  }

  /**
   * Returns true while a framework runs one test many times. All of those runs count as one test,
   * whose end is reported after them.
   */
  default boolean isRepeating() {
    return false;
  }

  /** Returns true if the extension has yet to take the test, and will call the framework again. */
  default boolean isBetweenRuns() {
    return false;
  }

  /**
   * Returns the ids that must learn of each invocation that a framework creates, if any are needed.
   */
  default @Nullable TestIds ids() {
    return null;
  }

  /** Reports that a test, or a container of tests, starts in the current thread. */
  default void onStart(TestNode test, TestCase execution) {}

  /** Reports the end of what {@link #onStart} has reported. */
  default Addition onFinish(TestNode test, TestCase execution, Result result) {
    return Addition.NONE;
  }
}
