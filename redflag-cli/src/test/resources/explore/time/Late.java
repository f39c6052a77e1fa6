import java.util.concurrent.*;
import java.util.concurrent.atomic.*;

/** Programs that depend on time, and their repairs. */
public class Late {
  static int result;

  public static void main(String[] args) throws Exception {
    Late.class.getDeclaredMethod(args[0]).invoke(null);
  }

  static void sleeps() throws Exception {
    CountDownLatch notified = new CountDownLatch(1);
    new Thread(() -> publish(notified), "listener").start();
    Thread.sleep(20);
    check(notified.getCount() == 0);
  }

  static void awaits() throws Exception {
    CountDownLatch notified = new CountDownLatch(1);
    new Thread(() -> publish(notified), "listener").start();
    check(notified.await(5, TimeUnit.MINUTES));
  }

  /** The work takes 400 of the 500 ms. The read races only if the join times out. */
  static void joinsBriefly() throws Exception {
    AtomicInteger steps = new AtomicInteger();
    Thread worker =
        new Thread(
            () -> {
              pause(400);
              steps.incrementAndGet();
              result = 1;
            },
            "worker");
    worker.start();
    worker.join(500);
    check(result == 1);
  }

  static void outrunsATimer() throws Exception {
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    AtomicInteger ticks = new AtomicInteger();
    timer.scheduleAtFixedRate(ticks::incrementAndGet, 50, 50, TimeUnit.MILLISECONDS);
    int seen = ticks.get();
    timer.shutdownNow();
    check(seen < 3);
  }

  static void polls() throws Exception {
    ExecutorService pool = Executors.newSingleThreadExecutor();
    Future<?> done = pool.submit(() -> {});
    for (int i = 0; i < 30 && !done.isDone(); i++) {
      Thread.sleep(20);
    }
    boolean finished = done.isDone();
    pool.shutdown();
    check(finished);
  }

  /** Besides the sleep, there is a lost update, which fails the same check. */
  static void alsoLosesAnUpdate() throws Exception {
    AtomicInteger count = new AtomicInteger();
    Runnable add =
        () -> {
          for (int i = 0; i < 3; i++) {
            count.set(count.get() + 1);
          }
        };
    new Thread(add).start();
    new Thread(add).start();
    Thread.sleep(20);
    check(count.get() > 3);
  }

  static void publish(CountDownLatch notified) {
    notified.countDown();
  }

  static void pause(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  static void check(boolean condition) {
    if (!condition) {
      throw new AssertionError("too early");
    }
  }
}
