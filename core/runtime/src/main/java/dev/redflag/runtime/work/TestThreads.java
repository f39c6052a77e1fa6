package dev.redflag.runtime.work;

import dev.redflag.runtime.thread.Activity;
import dev.redflag.runtime.thread.Prefixes;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a test has used a second thread: it started one, gave one work, or shared an
 * object with one. This selects what is counted and explored, and never what is checked.
 */
@NullMarked
public final class TestThreads {
  /**
   * The classes and names of the threads in which frameworks run tests, or watch their timeouts.
   */
  private static final Prefixes OF_FRAMEWORKS =
      Prefixes.of(
          "org.junit.platform.",
          "junit-timeout-thread-",
          "junit-jupiter-timeout-watcher",
          "Time-limited test",
          "TestNG-");

  private TestThreads() {}

  /** Notes that a thread starts to work for a test, or runs one of its tasks. */
  static void onWork(ThreadState worker, TestCase test) {
    if (!test.contacts.usedThread
        && worker.isOfOther(test.start())
        && !isOfFramework(worker.thread)) {
      test.contacts.usedThread = true;
    }
  }

  /** Notes that a thread does something that another one may react to. */
  public static void onSignal(ThreadState t) {
    Work work = t.history.work;
    if (work != null && !work.test().contacts.signalled) {
      work.test().contacts.signalled = true;
    }
  }

  /**
   * Notes a call of {@code notify}, unless no thread has ever waited on the monitors that are held.
   */
  public static void onNotify(ThreadState t) {
    if (t.history.work != null && t.locks.anyWasAwaited()) {
      onSignal(t);
    }
  }

  /** Notes that the current thread unparks or interrupts another. */
  public static void onWake(@Nullable Object thread) {
    if (RunningTests.haveStarted() && thread instanceof Thread target) {
      ThreadState t = Threads.peek(Thread.currentThread()); // An ending thread gets no new state.
      Work work = (t == null || t.inRuntime) ? null : t.history.work;
      if (work != null && !work.test().contacts.signalled && !isOfFramework(target)) {
        // Gradle wakes a thread of its own for each event and each line of output.
        ThreadState woken = Threads.peek(target);
        if (woken == null || !woken.activity.precedesTests) {
          work.test().contacts.signalled = true;
        }
      }
    }
  }

  /** Notes that a thread executes a release fence. */
  public static void onFence(ThreadState t) {
    Work work = t.history.work;
    if (work != null && !work.test().contacts.hasStrayEdges) {
      work.test().contacts.hasStrayEdges = true;
    }
  }

  /**
   * Returns true if a living thread, other than the test's own, has shared an object with a test.
   */
  public static boolean hasShared(ThreadState other, TestCase test) {
    Work work = other.history.work;
    boolean ofRunner =
        other.activity.role == Activity.Role.RUNNER
            || isOfFramework(other.thread)
            || (work != null && work.source() == Work.Source.TEST);
    boolean ofSetUp = work == null || work.test().isRunningContainer();
    return !ofRunner
        && other.knows(test.start())
        && (ofSetUp || test.contacts.signalled || !test.contacts.hasStrayEdges);
  }

  private static boolean isOfFramework(@Nullable Thread thread) {
    String name = thread == null ? null : thread.getName();
    return thread != null
        && name != null
        && (OF_FRAMEWORKS.match(name) || OF_FRAMEWORKS.match(thread.getClass().getName()));
  }
}
