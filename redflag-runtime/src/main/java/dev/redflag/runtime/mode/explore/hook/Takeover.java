package dev.redflag.runtime.mode.explore.hook;

import org.jspecify.annotations.Nullable;

/** Lets the agent run a program or a test many times, where a launcher would run it once. */
public interface Takeover {
  /** Returns true if the class that a launcher is about to run will be explored instead. */
  boolean claimsMainClass(Class<?> mainClass);

  /** Explores the claimed main class, or runs the tests of a worker JVM. */
  void runMain(String[] arguments);

  /** Reports that a test framework is about to run classes, with their set-up. */
  void onTestsBegin();

  /**
   * Reports that a framework is about to tear down a class. In a worker JVM it does not return.
   *
   * @param context Jupiter's context of the class; null in another framework
   */
  void onClassEnd(@Nullable Object context);

  /** Returns true if TestNG must leave out the tear-down of a class or a group. */
  boolean skipsTearDown();

  /** Returns the listener that a framework must call in place of the project's. */
  Object listenerFor(Object listener, Class<?> type);

  /** Returns a JUnit 4 statement that passes another one to {@link #runJunit4BeforeTearDown}. */
  Object guardJunit4(Object statement);

  /** Runs a JUnit 4 statement that the tear-down of a test or of a class follows. */
  void runJunit4BeforeTearDown(Object statement) throws Throwable;

  /** Reports that JUnit Jupiter prepares a test within a context. */
  void onJupiterPrepare(Object descriptor, Object parentContext);

  /** Returns true if a Jupiter test was run here, so that the caller must not run it. */
  boolean tryRunJupiter(Object descriptor, Object context, Object executor) throws Throwable;

  /** Runs the statement of a JUnit 4 test. */
  void runJunit4(Object statement, Object runner, Object description, Object notifier)
      throws Throwable;

  /** Runs a JUnit 3 test. */
  void runJunit3(Object testCase) throws Throwable;

  /**
   * Runs a TestNG test with its configuration methods.
   *
   * @param arguments those of the invoker's method {@code invokeMethod}
   * @return the test's result, or null if the caller must run it
   */
  @Nullable Object tryRunTestNg(Object invoker, @Nullable Object[] arguments) throws Throwable;
}
