package dev.redflag.runtime.work;

import org.jspecify.annotations.Nullable;

/**
 * Receives the events of test frameworks, in the framework's own thread. The arguments are objects
 * of the framework, which the boot loader cannot name. No method may throw.
 */
public interface TestListener {
  /** An engine of the JUnit Platform has created a {@code TestDescriptor} while it runs. */
  void platformRegistered(Object descriptor);

  /** The JUnit Platform starts to execute a {@code TestDescriptor}. */
  void platformStarted(Object descriptor);

  /**
   * The JUnit Platform has executed a {@code TestDescriptor}.
   *
   * @return the {@code TestExecutionResult} to report in place of the given one
   */
  Object platformFinished(Object descriptor, Object result);

  /** JUnit 4 starts the test with this {@code Description}. */
  void junit4Started(Object description);

  /** A JUnit 4 {@code RunNotifier} is about to report the end of a test. */
  void junit4Finished(Object notifier, Object description);

  /** TestNG makes an {@code ITestResult} the thread's current one, or clears it. */
  void testNgSwitched(@Nullable Object result);

  /** TestNG has invoked a method. Returns the error that its test must fail with, if any. */
  @Nullable AssertionError testNgFinishing();

  /** From now on, a test that causes a race fails. */
  void failRacingTests();
}
