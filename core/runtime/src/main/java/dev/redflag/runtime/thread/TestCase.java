package dev.redflag.runtime.thread;

import org.jspecify.annotations.NullMarked;

/** One execution of a test, or of a container of tests such as a test class. */
@NullMarked
public final class TestCase {
  /** How many task submissions of one test record their stack trace. */
  private static final int RECORDED_SUBMISSIONS = 256;

  private final String name;
  private final boolean container;

  private final long start;
  private final TestCase whole;

  private volatile boolean running = true;
  private final long startNanos = System.nanoTime();

  /** Written before {@link #running} becomes false. */
  private long endNanos;

  /** Updated by several threads without a lock: a lost update records one more stack trace. */
  private int submissions;

  /** What the test has done that concerns other threads. */
  public final Contacts contacts = new Contacts();

  public TestCase(String name, boolean container, long start) {
    this.name = name;
    this.container = container;
    this.start = start;
    this.whole = this;
  }

  /** Creates the part of a test that one of its twins runs. Its creator finishes it. */
  public TestCase(TestCase whole) {
    this.name = whole.name;
    this.container = false;
    this.start = whole.start;
    this.whole = whole;
  }

  /** Returns the test as its framework knows it. That is this one, unless this is a twin's part. */
  public TestCase whole() {
    return whole;
  }

  /** Returns true if this is the part of a test that one twin runs. */
  public boolean isTwin() {
    return whole != this;
  }

  /** Returns true if this and another part belong to different twins of one test. */
  public boolean isOtherTwinOf(TestCase other) {
    return isTwin() && other.isTwin() && other != this && other.whole == whole;
  }

  /** Returns {@code com.acme.CartTest#adds} for a test method, or the name of a test class. */
  public String name() {
    return name;
  }

  /** Returns the epoch of the test's thread when the test started. */
  public long start() {
    return start;
  }

  /** Returns true if this is a test, not a container, and it has not finished. */
  public boolean isRunningTest() {
    return running && !container;
  }

  /** Returns true if this is a container of tests that has not finished. */
  public boolean isRunningContainer() {
    return running && container;
  }

  /** Records that the test has finished. */
  public void finish() {
    endNanos = System.nanoTime();
    running = false;
  }

  /**
   * Returns true if this is a test, not a container, and it finished before another one started.
   */
  public boolean endedBefore(TestCase other) {
    return !container && !running && other.startNanos - endNanos >= 0;
  }

  /** Counts a task submission, and returns true if its stack trace should be recorded. */
  public boolean tryRecordSubmission() {
    if (submissions >= RECORDED_SUBMISSIONS) {
      return false;
    }
    submissions++;
    return true;
  }
}
