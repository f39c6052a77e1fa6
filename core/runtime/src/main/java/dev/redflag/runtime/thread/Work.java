package dev.redflag.runtime.thread;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The test that a thread works for, and how the thread came to work for it. Immutable. */
@NullMarked
public final class Work {
  /** How a thread came to work for a test. */
  public enum Source {
    /** The thread runs the test itself. */
    TEST,
    /** The thread runs a task that the test submitted. */
    TASK,
    /**
     * The test started the thread. This is weak evidence: a shared pool's threads are started by
     * whichever test needs them first.
     */
    THREAD_START,
    /** The test started the thread, and was still running when the thread made an access. */
    THREAD_OF_RUNNING_TEST
  }

  private final TestCase test;
  private final Source source;
  private final @Nullable Throwable submission;

  public Work(TestCase test, Source source, @Nullable Throwable submission) {
    this.test = test;
    this.source = source;
    this.submission = submission;
  }

  /** Returns the work to remember with an access that the thread makes now. */
  public Work atAccess() {
    return source == Source.THREAD_START && test.isRunningTest()
        ? new Work(test, Source.THREAD_OF_RUNNING_TEST, null)
        : this;
  }

  /** Returns the test. */
  public TestCase test() {
    return test;
  }

  /** Returns how the thread came to work for the test. */
  public Source source() {
    return source;
  }

  /** Returns true if the thread runs the test itself, or one of its tasks. */
  public boolean isCertain() {
    return source == Source.TEST || source == Source.TASK;
  }

  /** Returns the stack trace of the task's submission, or null if it was not recorded. */
  public @Nullable Throwable submission() {
    return submission;
  }
}
