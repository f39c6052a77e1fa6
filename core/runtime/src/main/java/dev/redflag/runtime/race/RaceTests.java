package dev.redflag.runtime.race;

import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.work.Attribution;
import dev.redflag.runtime.work.RunningTests;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The latest tests in which one race occurred. A race is recorded once for each test, so that each
 * of them can fail. Not safe for use by several threads.
 */
@NullMarked
final class RaceTests {
  /** More than the number of tests that usually run in parallel. */
  private static final int KEPT = 64;

  private @Nullable TestCase[] latest = new TestCase[0];
  private int next;

  /** Adds the test that a thread works for, and returns true if the race is new in that test. */
  boolean add(ThreadState t) {
    TestCase test = RunningTests.haveStarted() ? Attribution.likelyTest(t) : null;
    if (test == null) {
      return false;
    }
    for (TestCase known : latest) {
      if (known == test) {
        return false;
      }
    }
    if (latest.length < KEPT) {
      latest = Arrays.copyOf(latest, latest.length + 1);
    }
    latest[next] = test;
    next = (next + 1) % KEPT;
    return true;
  }
}
