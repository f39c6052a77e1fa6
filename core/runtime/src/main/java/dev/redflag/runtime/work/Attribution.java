package dev.redflag.runtime.work;

import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Work;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tests that caused a race.
 *
 * <p>If a thread that a finished test left behind races with a later test, only the finished test
 * is named. Otherwise, a test is named if one of the two threads ran it or one of its tasks. If
 * that names no running test, weaker evidence is used, in this order: a running test started the
 * thread; the thread has synchronized with exactly one running test, as a worker of a pool does
 * whose queue is not modelled; a finished test started the thread and left it running.
 *
 * @param current what the thread of the current access worked for
 * @param earlier what the thread of the earlier access worked for, if that is still known
 * @param tests the tests that caused the race
 */
public record Attribution(@Nullable Work current, @Nullable Work earlier, List<TestCase> tests) {
  /** The attribution of a race outside of tests. */
  public static final Attribution NONE = new Attribution(null, null, List.of());

  /**
   * Attributes a race that the current thread has just found.
   *
   * @param earlier what the other thread worked for at its access
   */
  public static Attribution of(ThreadState t, @Nullable Work earlier) {
    if (!RunningTests.haveStarted()) {
      return NONE;
    }
    Work current = t.history.work;
    TestCase outlived = outlivedTest(t, current, earlier);
    if (outlived != null) {
      List<TestCase> only = new ArrayList<>(1);
      only.add(outlived);
      return new Attribution(current, earlier, only);
    }
    Work[] both = {current, earlier};
    List<TestCase> tests = new ArrayList<>(2);
    for (Work work : both) {
      if (work != null && work.isCertain()) {
        add(tests, work.test());
      }
    }
    if (!hasRunningTest(tests)) {
      for (Work work : both) {
        if (work != null && work.test().isRunningTest()) {
          add(tests, work.test());
        }
      }
    }
    if (!hasRunningTest(tests) && (current == null || !current.isCertain())) {
      add(tests, RunningTests.knownTo(t));
    }
    if (tests.isEmpty()) {
      for (Work work : both) {
        add(tests, work == null ? null : work.test());
      }
    }
    return new Attribution(current, earlier, tests);
  }

  /**
   * Returns the finished test whose own thread made one of the accesses, or null. That thread must
   * not have worked for the other access's test, as a thread of a shared pool does.
   */
  private static @Nullable TestCase outlivedTest(
      ThreadState t, @Nullable Work current, @Nullable Work earlier) {
    if (current == null || earlier == null) {
      return null;
    }
    if (earlier.source() == Work.Source.THREAD_OF_RUNNING_TEST
        && earlier.test().endedBefore(current.test())) {
      return earlier.test();
    }
    boolean leftBehind =
        current.source() == Work.Source.THREAD_START
            && current.test().endedBefore(earlier.test())
            && !t.knows(earlier.test().start());
    return leftBehind ? current.test() : null;
  }

  /** Returns the test that a thread most likely works for, judged by that thread alone. */
  public static @Nullable TestCase likelyTest(ThreadState t) {
    Work work = t.history.work;
    if (work != null && (work.isCertain() || work.test().isRunningTest())) {
      return work.test();
    }
    TestCase known = RunningTests.knownTo(t);
    return (known != null || work == null) ? known : work.test();
  }

  private static void add(List<TestCase> tests, @Nullable TestCase test) {
    if (test != null && !tests.contains(test)) {
      tests.add(test);
    }
  }

  private static boolean hasRunningTest(List<TestCase> tests) {
    for (TestCase test : tests) {
      if (test.isRunningTest()) {
        return true;
      }
    }
    return false;
  }
}
