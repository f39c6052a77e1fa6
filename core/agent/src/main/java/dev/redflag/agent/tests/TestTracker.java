package dev.redflag.agent.tests;

import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import dev.redflag.runtime.work.RunningTests;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Follows the starts and ends of tests. Callers have the hooks off. */
public final class TestTracker {
  private record Running(TestCase test, TestNode node, @Nullable Work before) {}

  /** Work that uses the objects of a framework. */
  public interface Step<T> {
    @Nullable T run(ThreadState t) throws ReflectiveOperationException;
  }

  private final TestFailures failures;

  private final Runnable atTestStart;
  private final TestCounts counts;

  /** By the key that an adapter chooses: the test's own object, or its thread. */
  private final Map<Object, Running> running = Collections.synchronizedMap(new IdentityHashMap<>());

  public TestTracker(TestFailures failures, TestCounts counts, Runnable atTestStart) {
    this.counts = counts;

    this.atTestStart = atTestStart;
    this.failures = failures;
  }

  /** Returns the test that is running under a key, if there is one. */
  public @Nullable TestNode running(Object key) {
    Running test = running.get(key);
    return test == null ? null : test.node;
  }

  public boolean isIdle() {
    return running.isEmpty();
  }

  /** Starts a test or a container, and returns false if it has no name. */
  public boolean start(
      ThreadState t, Object key, TestNode node, @Nullable String name, boolean container) {
    if (name == null) {
      return false;
    }
    Work before = t.history.work;
    TestCase test = RunningTests.start(t, name, container);
    failures.start(test);
    if (!container) {
      atTestStart.run();
      LoneThread.onTestStart(t);
    }
    counts.onStart(name);
    running.put(key, new Running(test, node, before));
    failures.observer().onStart(test);
    failures.extension().onStart(node, test);
    return true;
  }

  /**
   * Finishes a test, and returns the error that it must fail with, if any.
   *
   * @param result how it has ended by itself; null if it is not a test with a result
   */
  public @Nullable AssertionError finish(
      ThreadState t, Object key, TestExtension.@Nullable Result result) {
    Running finished = running.remove(key);
    if (finished == null) {
      return null;
    }
    boolean isTest = result != null && finished.test().isRunningTest();
    if (isTest) {
      counts.onFinish(t, finished.test());
    }
    RunningTests.finish(t, finished.test(), finished.before());
    Races.drain();
    TestExtension.Addition added =
        result == null
            ? TestExtension.Addition.NONE
            : failures.extension().onFinish(finished.node(), finished.test(), result);
    AssertionError ofRaces = failures.finish(finished.test(), added.findings());
    failures.observer().onFinish(finished.test(), isTest, result);
    return added.error() == null ? ofRaces : added.error();
  }

  /** Runs a step with the hooks off, so that its locks do not order the program's threads. */
  public static <T> @Nullable T unobserved(Step<T> step) {
    ThreadState t = Threads.current();
    boolean before = t.enterRuntime();
    try {
      return step.run(t);
    } catch (Throwable e) {
      Faults.caught(e);
      return null;
    } finally {
      t.inRuntime = before;
    }
  }
}
