package dev.redflag.runtime.work;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides which tests are skipped, and sees their results. The arguments are framework objects. */
@NullMarked
public interface TestControl {
  /** Returns the {@code SkipResult} of a node of the JUnit Platform, given the engine's own. */
  Object platformSkip(Object node, Object context, Object result);

  /** The JUnit Platform reports a result that no finding has changed. */
  void platformResult(Object descriptor, Object result);

  /** Returns true if a JUnit 4 runner must ignore a {@code FrameworkMethod}. */
  boolean junit4Ignores(Object runner, Object method);

  /** Returns the children that a JUnit 4 runner is to run, and reports the others as ignored. */
  Object junit4Children(Object children, Object runner, Object notifier);

  /** JUnit 4 is about to run a test or a suite in the style of JUnit 3. */
  void junit3Starting(Object test, Object notifier);

  /** JUnit 4 reports a {@code Failure}. */
  void junit4Failed(Object failure);

  /** TestNG is about to invoke a method. Returns the exception that skips it, or null. */
  @Nullable RuntimeException testNgSkip(Object result);

  /** TestNG has invoked a method. The error, if there is one, must become its result. */
  void testNgResult(Object result, @Nullable AssertionError error);
}
