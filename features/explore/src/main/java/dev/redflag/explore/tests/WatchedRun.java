package dev.redflag.explore.tests;

import dev.redflag.agent.tests.TestExtension.Result;
import dev.redflag.explore.search.Limits;
import dev.redflag.explore.worker.Supervisor;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.concurrent.TimeUnit;

/**
 * The ordinary run of a test that hangs in every schedule. It gets a thread of its own, because
 * nothing can end a deadlock, and the build must go on.
 */
final class WatchedRun implements Runnable {
  /** The test hangs if all its threads wait for this long, without a time limit of their own. */
  private static final long STILL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final long LIMIT_NANOS = TimeUnit.MILLISECONDS.toNanos(Limits.SCHEDULE_MILLIS);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final Runnable test;
  private volatile Result result = Result.FAILED;

  private WatchedRun(Runnable test) {
    this.test = test;
  }

  /** Runs a test. One that hangs has failed. The caller has the detector's hooks off. */
  static Result of(Runnable test, Supervisor supervisor) {
    WatchedRun run = new WatchedRun(test);
    ThreadUse use = new ThreadUse();
    Thread thread = new Thread(run, Thread.currentThread().getName());
    thread.setDaemon(true);
    observed(thread::start);
    long start = System.nanoTime();
    long moved = start;
    for (long now = start;
        now - start < LIMIT_NANOS && now - moved < STILL_NANOS;
        now = System.nanoTime()) {
      supervisor.onWait();
      Memory.U.park(false, POLL_NANOS);
      if (!thread.isAlive()) {
        observed(() -> join(thread));
        return run.result;
      }
      moved = (waits(thread) && use.started().stream().allMatch(WatchedRun::waits)) ? moved : now;
    }
    thread.interrupt();
    return Result.FAILED;
  }

  private static boolean waits(Thread thread) {
    Thread.State state = thread.getState();
    return state == Thread.State.BLOCKED || state == Thread.State.WAITING;
  }

  private static void join(Thread ended) {
    try {
      ended.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The detector must see the start and the end of the thread, which order it with other tests. */
  private static void observed(Runnable step) {
    ThreadState state = Threads.current();
    state.inRuntime = false;
    try {
      step.run();
    } finally {
      state.inRuntime = true;
    }
  }

  @Override
  public void run() {
    try {
      test.run();
      result = Result.SUCCESSFUL;
    } catch (Throwable thrown) {
      result = TestSubject.isSkip(thrown) ? Result.ABORTED : Result.FAILED;
    }
  }
}
