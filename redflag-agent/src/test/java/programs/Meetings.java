package programs;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.thread.Threads;
import java.lang.ref.ReferenceQueue;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets the main thread and another thread each make an access, in an order that opaque flags force
 * without a happens-before edge. The main thread gets the chance to work alone before its access.
 */
public final class Meetings {
  public interface Action {
    void run() throws Throwable;
  }

  /** The thread that makes the other access. */
  public enum Partner {
    FIXED_POOL,
    CACHED_POOL,
    FORK_JOIN_POOL,
    SCHEDULED_POOL,
    WRAPPED_WORKER,
    TIMER,
    SLEEPER,
    POLLER,
    PARKED,
    REFERENCE_QUEUE
  }

  /** When the main thread makes its access. Only the first value is free of races. */
  public enum Turn {
    BEFORE_LAUNCH,
    FIRST,
    SECOND
  }

  private static int scratch;

  private final AtomicBoolean go = new AtomicBoolean();
  private final AtomicBoolean done = new AtomicBoolean();
  private final Action theirs;
  private Action wake = () -> {};
  private Action stop = () -> {};

  private Meetings(Action theirs) {
    this.theirs = theirs;
  }

  public static void meet(Partner partner, Turn turn, Action mine, Action theirs) throws Throwable {
    Meetings meeting = new Meetings(theirs);
    ExecutorService pool = idlePool(partner);
    work(true);
    if (turn == Turn.BEFORE_LAUNCH) {
      mine.run();
    }
    meeting.launch(partner, pool);
    if (turn == Turn.FIRST) {
      work(false);
      mine.run();
    }
    meeting.go.setOpaque(true);
    meeting.wake.run();
    while (!meeting.done.getOpaque()) {
      Thread.yield();
    }
    if (turn == Turn.SECOND) {
      work(true);
      mine.run();
    }
    meeting.stop.run();
    pool.shutdown();
    pool.awaitTermination(1, HOURS);
  }

  private static ExecutorService idlePool(Partner partner) throws Exception {
    ExecutorService pool =
        switch (partner) {
          case CACHED_POOL -> new ThreadPoolExecutor(0, 2, 1, HOURS, new SynchronousQueue<>());
          case FORK_JOIN_POOL -> new ForkJoinPool(2);
          case SCHEDULED_POOL -> Executors.newScheduledThreadPool(1);
          default -> Executors.newFixedThreadPool(1);
        };
    pool.submit(() -> {}).get();
    return pool;
  }

  /** Takes enough slow paths for a review of the phase, or continues until the phase has begun. */
  public static void work(boolean untilAlone) {
    for (int i = 0;
        untilAlone ? (LoneThread.restarts() && !Threads.current().isAlone()) : i < 20_000;
        i++) {
      scratch += new LoneThreads.Box().earlier++;
    }
  }

  private void launch(Partner partner, ExecutorService pool) {
    switch (partner) {
      case FIXED_POOL, CACHED_POOL, FORK_JOIN_POOL -> pool.execute(() -> poll(Thread::yield));
      case SCHEDULED_POOL -> tickOn((ScheduledExecutorService) pool);
      case WRAPPED_WORKER ->
          new ThreadPoolExecutor(
                  0,
                  1,
                  30,
                  MILLISECONDS,
                  new SynchronousQueue<>(),
                  worker ->
                      thread(
                          () -> {
                            worker.run();
                            poll(Thread::yield);
                          }))
              .execute(() -> {});
      case TIMER -> {
        Timer timer = new Timer();
        AtomicReference<Thread> ticking = new AtomicReference<>();
        TimerTask task =
            new TimerTask() {
              @Override
              public void run() {
                ticking.setOpaque(Thread.currentThread());
                tick();
                if (done.getOpaque()) {
                  timer.cancel();
                }
              }
            };
        timer.schedule(task, 5, 5);
        stop = () -> ticking.getOpaque().join();
      }
      case SLEEPER -> thread(() -> poll(() -> Thread.sleep(5))).start();
      case POLLER ->
          thread(() -> poll(() -> new LinkedBlockingQueue<>().poll(5, MILLISECONDS))).start();
      case PARKED -> thread(() -> poll(LockSupport::park)).start();
      case REFERENCE_QUEUE -> thread(() -> poll(() -> new ReferenceQueue<>().remove(5))).start();
    }
  }

  private void tickOn(ScheduledExecutorService pool) {
    tick();
    if (!done.getOpaque()) {
      var unused = pool.schedule(() -> tickOn(pool), 5, MILLISECONDS);
    }
  }

  private Thread thread(Runnable body) {
    Thread thread = new Thread(body);
    wake = () -> LockSupport.unpark(thread);
    stop = thread::join;
    return thread;
  }

  private void poll(Action pause) {
    while (!go.getOpaque()) {
      run(pause);
    }
    tick();
  }

  private void tick() {
    if (go.getOpaque() && !done.getOpaque()) {
      run(theirs);
      done.setOpaque(true);
    }
  }

  private static void run(Action action) {
    try {
      action.run();
    } catch (Throwable e) {
      throw new AssertionError(e);
    }
  }
}
