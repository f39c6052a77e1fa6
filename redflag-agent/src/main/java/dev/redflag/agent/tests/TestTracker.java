package dev.redflag.agent.tests;

import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import dev.redflag.runtime.work.RunningTests;
import dev.redflag.runtime.work.TestListener;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Turns the events of test frameworks into starts and ends of tests. The JUnit Platform also
 * reports the JUnit 4 and TestNG tests that it runs, so their own events are ignored under it.
 */
final class TestTracker implements TestListener {
  /** The source is the framework's object for the test. */
  private record Running(TestCase test, Object source, @Nullable Work before) {}

  interface Step<T> {
    @Nullable T run(ThreadState t) throws ReflectiveOperationException;
  }

  private final TestFailures failures;
  private final TestControls controls;
  private final Runnable atTestStart;
  private final TestCounts counts;

  /** By descriptor on the JUnit Platform, and by thread in the other frameworks. */
  private final Map<Object, Running> running = Collections.synchronizedMap(new IdentityHashMap<>());

  private volatile boolean onPlatform;

  TestTracker(
      TestFailures failures, TestControls controls, TestCounts counts, Runnable atTestStart) {
    this.counts = counts;
    this.controls = controls;
    this.atTestStart = atTestStart;
    this.failures = failures;
  }

  @Override
  public void failRacingTests() {
    failures.enable();
  }

  @Override
  public void platformRegistered(Object descriptor) {
    unobserved(
        t -> {
          failures.extension().onRegister(descriptor);
          return null;
        });
  }

  @Override
  public void platformStarted(Object descriptor) {
    onPlatform = true;
    // A suite has a launcher of its own, so each of its events arrives once per launcher.
    unobserved(
        t ->
            !running.containsKey(descriptor)
                && start(
                    t,
                    descriptor,
                    descriptor,
                    FrameworkObjects.platformName(descriptor),
                    !FrameworkObjects.isTest(descriptor)));
  }

  @Override
  public Object platformFinished(Object descriptor, Object result) {
    Object failed =
        unobserved(
            t -> {
              Object own = FrameworkObjects.withoutNotRun(result);
              AssertionError error = finish(t, descriptor, FrameworkObjects.resultOf(own));
              return error == null ? own : FrameworkObjects.platformFailure(own, error);
            });
    return failed == null ? result : failed;
  }

  @Override
  public void junit4Started(Object description) {
    controls.takeJunit4Failure(); // It belongs to an earlier test, or to its class.
    if (!onPlatform) {
      unobserved(t -> start(t, t, description, FrameworkObjects.junit4Name(description), false));
    }
  }

  @Override
  public void junit4Finished(Object notifier, Object description) {
    boolean passed = !controls.takeJunit4Failure();
    AssertionError error =
        onPlatform ? null : unobserved(t -> finish(t, t, TestExtension.Result.of(passed)));
    if (error != null) {
      try { // the framework's listeners run with their synchronization tracked
        FrameworkObjects.reportJunit4Failure(notifier, description, error);
      } catch (Throwable e) {
        Faults.caught("the failure of a test", e);
      }
    }
  }

  @Override
  public void testNgSwitched(@Nullable Object result) {
    if (!onPlatform) {
      unobserved(
          t -> {
            if (failures.extension().isRepeating() && !isFirstRun(result)) {
              return false;
            }
            finish(t, t, null);
            return result != null
                && !TestNgInvocation.isDryRun()
                && start(t, t, result, FrameworkObjects.testNgName(result), false);
          });
    }
  }

  private boolean isFirstRun(@Nullable Object result) throws ReflectiveOperationException {
    return running.isEmpty() && result != null && TestControls.isTestNgTest(result);
  }

  @Override
  public @Nullable AssertionError testNgFinishing() {
    return (onPlatform || failures.extension().isRepeating())
        ? null
        : unobserved(
            t -> {
              Running test = running.get(t);
              boolean isTest = test != null && TestControls.isTestNgTest(test.source());
              return finish(
                  t,
                  t,
                  (test != null && isTest)
                      ? TestExtension.Result.of(FrameworkObjects.testNgPassed(test.source()))
                      : null);
            });
  }

  private boolean start(
      ThreadState t, Object key, Object source, @Nullable String name, boolean container) {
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
    running.put(key, new Running(test, source, before));
    failures.extension().onStart(source, test);
    return true;
  }

  /**
   * Finishes a test, and returns the error that it must fail with, if any.
   *
   * @param result how it has ended by itself; null if it is not a test with a result
   */
  private @Nullable AssertionError finish(
      ThreadState t, Object key, TestExtension.@Nullable Result result) {
    Running finished = running.remove(key);
    if (finished == null) {
      return null;
    }
    if (result != null && finished.test().isRunningTest()) {
      counts.onFinish(t, finished.test());
    }
    RunningTests.finish(t, finished.test(), finished.before());
    Races.drain();
    TestExtension.Addition added =
        result == null
            ? TestExtension.Addition.NONE
            : failures.extension().onFinish(finished.source(), finished.test(), result);
    AssertionError ofRaces = failures.finish(finished.test(), added.findings());
    return added.error() == null ? ofRaces : added.error();
  }

  /** Runs a step with the hooks off, so that its locks do not order the program's threads. */
  static <T> @Nullable T unobserved(Step<T> step) {
    ThreadState t = Threads.current();
    boolean before = t.enterRuntime();
    try {
      return step.run(t);
    } catch (Throwable e) {
      Faults.caught("an event of the test framework", e);
      return null;
    } finally {
      t.inRuntime = before;
    }
  }
}
