package dev.redflag.agent.tests;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.runtime.thread.TestCase;
import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds to what happens around each test. The arguments are a {@code TestDescriptor} of the JUnit
 * Platform, a {@code Description} of JUnit 4, or an {@code ITestResult} of TestNG. Callers have the
 * detector's hooks off.
 */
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

  /** How a test has ended by itself. The names are those of the JUnit Platform. */
  enum Result {
    SUCCESSFUL,
    ABORTED,
    FAILED;

    static Result of(boolean passed) {
      return passed ? SUCCESSFUL : FAILED;
    }
  }

  /** Thrown in place of a test of the JUnit Platform whose result an extension has decided. */
  final class NotRun extends RuntimeException {
    private static final long serialVersionUID = 1;

    NotRun() {
      super("Redflag has run this test in another JVM", null, false, false);
    }
  }

  /** Returns true if a node of the JUnit Platform is skipped. */
  default boolean skipsNode(Object descriptor) {
    return false;
  }

  /** Returns true if a test method, or a whole class if the method is null, is skipped. */
  default boolean skipsMethod(Class<?> type, @Nullable Method method) {
    return false;
  }

  /**
   * Returns true if a node of the JUnit Platform passes without running, unless an error is added.
   */
  default boolean replaces(Object descriptor, Object context) {
    return false;
  }

  /** Returns true if the extension has reported what is known about the failure of a test. */
  default boolean hasExplained(String test) {
    return false;
  }

  /**
   * Returns true while TestNG runs one test many times. All of those runs count as one test, whose
   * end is reported after them.
   */
  default boolean isRepeating() {
    return false;
  }

  /** Reports an invocation or a dynamic test of the JUnit Platform, in the order of creation. */
  default void onRegister(Object descriptor) {}

  /** Reports that a runner of JUnit 4 is about to run its children. */
  default void onJunit4Runner(Object runner) {}

  /** Reports that a test, or a container of tests, starts in the current thread. */
  default void onStart(Object test, TestCase execution) {}

  /** Reports the end of what {@link #onStart} has reported. */
  default Addition onFinish(Object test, TestCase execution, Result result) {
    return Addition.NONE;
  }
}
