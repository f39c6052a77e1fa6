package dev.redflag.agent.tests;

import dev.redflag.runtime.thread.TestCase;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Follows the tests of a JVM, and may leave some out. Callers have the detector's hooks off. */
public interface TestObserver {
  /** The observer that changes nothing. */
  TestObserver NONE = new TestObserver() {};

  /** What may repeat a test, if the options ask for more than one kind of repetition. */
  enum Turn {
    /** The options alone decide. */
    EITHER,
    REHEARSALS,
    TWINS,
    NEITHER;

    /** Returns true if this turn leaves a test to one kind of repetition. */
    public boolean allows(Turn kind) {
      return this == EITHER || this == kind;
    }
  }

  /** What twins or rehearsals have made of one invocation of a test. */
  enum Outcome {
    /** Both twins have run it to its end. */
    FINISHED_AS_TWINS,
    NOT_TWINNED,
    /** It has failed under twins, and is reported as skipped. */
    UNFINISHED,
    /** It has failed after a rehearsal, and is reported as skipped. */
    FAILED_AFTER_REHEARSAL
  }

  /** Reports that JUnit 4, which has no containers, is about to set up a class. */
  default void onClass(String name) {}

  /** Reports that a test, a method that sets up tests, or a container of tests starts. */
  default void onStart(TestCase test) {}

  /**
   * Reports the end of what has started.
   *
   * @param isTest false for a container, and for a method that sets up tests
   */
  default void onFinish(TestCase test, boolean isTest, TestExtension.@Nullable Result result) {}

  /** Reports that a test, a class or its set-up has failed by itself. */
  default void onFailure(String name, Throwable thrown) {}

  /** Reports the exception of a test or a class, even if twins or rehearsals excuse it. */
  default void onException(String name, Throwable thrown) {}

  /** Reports an outcome with its reason, which may be empty, before or after the test's end. */
  default void onOutcome(String test, Outcome outcome, String reason) {}

  /** Returns false if {@link #leavesOut} is false for every name. */
  default boolean mayLeaveOut() {
    return false;
  }

  /** Returns true if the test or the container of this name is skipped, without a notice. */
  default boolean leavesOut(String name) {
    return false;
  }

  /** Returns true if Redflag has kept a test from running in full. */
  default boolean hasStopped(String test) {
    return false;
  }

  /** Returns true if the ordinary run has not run the test or the set-up method with this id. */
  default boolean isUnselected(String id) {
    return false;
  }

  /** Returns the turn of the tests that run now. It takes no lock, so the hooks may be on. */
  default Turn turn() {
    return Turn.EITHER;
  }

  /** Returns the classes that twins now share although nothing declares them thread-safe. */
  default Set<String> guessedClasses() {
    return Set.of();
  }

  /** Returns the fields and methods from which a change has removed a protection. */
  default Set<String> unguardedMembers() {
    return Set.of();
  }
}
