package dev.redflag.runtime.work;

import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.TraceLoaders;
import dev.redflag.runtime.thread.Work;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The tests that are running in this JVM. Safe for use by several threads. */
public final class RunningTests {
  /** Replaced under the monitor of this class. */
  private static volatile TestCase[] running = new TestCase[0];

  /**
   * True once a test has started. Not volatile: every thread that works for a test is ordered after
   * the write.
   */
  private static boolean seen;

  /** Counts the starts of tests. A stale value only attributes sharing to fewer tests. */
  private static int started;

  private RunningTests() {}

  /** Returns a number that changes whenever a test starts. */
  public static int started() {
    return started;
  }

  /** Returns the test that is running, if there is exactly one. */
  public static @Nullable TestCase sole() {
    TestCase[] tests = running;
    return tests.length == 1 ? tests[0] : null;
  }

  /** Returns true once a test has started. Until then, tasks are not tracked. */
  public static boolean haveStarted() {
    return seen;
  }

  /** Returns true if a test is running now. */
  public static boolean isAnyRunning() {
    return running.length > 0;
  }

  /** Starts a test, or a container of tests, in the current thread. */
  public static TestCase start(ThreadState t, String name, boolean container) {
    t.epochUsed = true; // the next release must publish this epoch, see knownTo
    TestCase test = new TestCase(name, container, t.epoch);
    if (!seen) {
      TraceLoaders.addCallers();
    }
    seen = true;
    t.history.workFor(new Work(test, Work.Source.TEST, null));
    if (!container) {
      add(test);
    }
    return test;
  }

  /**
   * Finishes a test.
   *
   * @param before what the current thread worked for before it started the test
   */
  public static void finish(ThreadState t, TestCase test, @Nullable Work before) {
    test.finish();
    remove(test);
    Work work = t.history.work;
    if (work != null && work.test() == test) {
      t.history.work = before;
    }
  }

  /** Returns the only running test whose start happened before the thread's present, or null. */
  static @Nullable TestCase knownTo(ThreadState t) {
    TestCase known = null;
    for (TestCase test : running) {
      if (t.knows(test.start())) {
        if (known != null) {
          return null;
        }
        known = test;
      }
    }
    return known;
  }

  private static synchronized void add(TestCase test) {
    TestCase[] longer = Arrays.copyOf(running, running.length + 1);
    longer[longer.length - 1] = test;
    for (int i = 0; longer.length > 1 && i < longer.length; i++) {
      longer[i].contacts.hasStrayEdges = true;
    }
    started++;
    running = longer;
  }

  private static synchronized void remove(TestCase test) {
    TestCase[] all = running;
    for (int i = 0; i < all.length; i++) {
      if (all[i] == test) {
        TestCase[] shorter = Arrays.copyOf(all, all.length - 1);
        System.arraycopy(all, i + 1, shorter, i, shorter.length - i);
        running = shorter;
        return;
      }
    }
  }
}
