package dev.redflag.deep.agent;

import dev.redflag.agent.lifecycle.OwnThread;
import dev.redflag.agent.output.FindingPrinter;
import dev.redflag.agent.tests.TestFailures;
import dev.redflag.agent.tests.TestTracker;
import dev.redflag.repeat.guard.Undo;
import dev.redflag.repeat.launch.TestLauncher;
import dev.redflag.repeat.record.TestPlan;
import dev.redflag.runtime.thread.Threads;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.Objects;
import java.util.Optional;

/** The main program of a repetition: it runs the planned passes, and stops a test that hangs. */
record RepeatedTests(
    TestPlan.Launch launch,
    TestWatch watch,
    TestFailures tests,
    FindingPrinter findings,
    boolean isInPlace,
    Undo undo)
    implements Runnable {
  private static final long POLL_MILLIS = 500;

  /** The time for the tear-down of a test that was interrupted. */
  private static final long TEAR_DOWN_MILLIS = 5_000;

  /** An application may never stop if a schedule in its own JVM has aborted one of its threads. */
  private static final long SHUTDOWN_IN_PLACE_MILLIS = 30_000;

  @Override
  public void run() {
    Thread main = Thread.currentThread();
    TestTracker.unobserved(
        t -> {
          launch.properties().forEach(System::setProperty);
          OwnThread.start("Redflag deadline", () -> TestTracker.unobserved(own -> supervise(main)));
          return null;
        });
    run(launch);
    TestPlan next = launch.next();
    while (next != null && !watch.isStopped()) {
      TestPlan plan = next;
      TestTracker.unobserved(
          t -> {
            watch.beginPass(plan, findings.ids());
            return null;
          });
      TestPlan.Launch pass = Objects.requireNonNull(plan.launch());
      run(pass);
      next = pass.next();
    }
    System.exit(0); // Tests may leave threads behind.
  }

  private void run(TestPlan.Launch pass) {
    try {
      TestLauncher.of(pass.framework(), pass.engines()).run(pass.tests());
    } catch (InvocationTargetException e) {
      reportFailure(pass, Objects.requireNonNullElse(e.getCause(), e));
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      reportFailure(pass, e);
    }
  }

  @SuppressWarnings("CatchAndPrintStackTrace") // This JVM's output is the log of the repetitions.
  private void reportFailure(TestPlan.Launch pass, Throwable failure) {
    failure.printStackTrace();
    TestTracker.unobserved(
        t -> {
          pass.tests().containers().forEach(container -> watch.onFailure(container, failure));
          return null;
        });
  }

  private boolean supervise(Thread main) {
    Optional<ProcessHandle> parent = ProcessHandle.current().parent();
    long shutdownMillis = 0;
    TestWatchdog watchdog = new TestWatchdog();
    while (System.currentTimeMillis() < launch.end()
        && shutdownMillis < SHUTDOWN_IN_PLACE_MILLIS
        && parent.map(ProcessHandle::isAlive).orElse(true)
        && !isStuck(watchdog, main)) {
      pause(POLL_MILLIS);
      shutdownMillis =
          (isInPlace && watch.hasOnlyTearDownsLeft()) ? shutdownMillis + POLL_MILLIS : 0;
    }
    if (shutdownMillis == 0) {
      watch.stop(TestStacks.sample(main)::lineOf);
    }
    tests.abandonRunningTests();
    main.interrupt();
    pause(TEAR_DOWN_MILLIS);
    tests.abandonRunningTests();
    if (!parent.map(ProcessHandle::isAlive).orElse(true)) {
      restoreFiles();
    }
    Threads.current().inRuntime = false; // The agent writes its report before the program halts.
    Runtime.getRuntime().halt(0);
    return true;
  }

  /** Does the work of a launcher that was killed. */
  private void restoreFiles() {
    try {
      undo.restore();
    } catch (IOException e) {
      reportFailure(launch, e);
    }
  }

  private boolean isStuck(TestWatchdog watchdog, Thread main) {
    TestWatch.Phase phase = watch.phase();
    TestStacks threads = TestStacks.sample(main);
    return watchdog.isOverdue(
        threads.hasOwnLimit() ? new Object() : phase,
        threads.stacks(),
        watch.patienceIn(phase),
        System.nanoTime() / 1_000_000);
  }

  private static void pause(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      // A test has interrupted every thread.
    }
  }
}
