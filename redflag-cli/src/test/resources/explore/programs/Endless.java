import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.concurrent.locks.*;

/** Programs that never end although some thread can always run. Usage: {@code Endless NAME}. */
public class Endless {
  static volatile boolean done;
  static volatile int spoon;

  public static void main(String[] args) throws Exception {
    Endless.class.getDeclaredMethod(args[0]).invoke(null);
  }

  static Thread start(Runnable work) {
    Thread thread = new Thread(work);
    thread.start();
    return thread;
  }

  /** Nothing ever sets the flag. */
  static void spin() {
    while (!done) Thread.onSpinWait();
  }

  /** A lost update leaves the count short, and the loop that waits for it counts its attempts. */
  static void countingPoll() throws Exception {
    AtomicInteger n = new AtomicInteger();
    start(() -> n.set(n.get() + 1));
    n.set(n.get() + 1);
    for (long attempts = 0; n.get() < 2; attempts++) Thread.sleep(100);
  }

  /** Each thread politely passes the spoon to the other. */
  static void livelock() throws Exception {
    Thread other = start(() -> dine(1, 0));
    dine(0, 1);
    other.join();
  }

  static void dine(int me, int other) {
    while (!done) {
      if (spoon == me) spoon = other;
      Thread.yield();
    }
  }

  /** A heartbeat keeps running while a lost signal blocks the main thread. */
  static void lostSignal() throws Exception {
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    AtomicLong beats = new AtomicLong();
    timer.scheduleAtFixedRate(beats::incrementAndGet, 1, 1, TimeUnit.SECONDS);
    Object signal = new Object();
    start(
        () -> {
          synchronized (signal) {
            signal.notifyAll();
          }
        });
    synchronized (signal) {
      signal.wait();
    }
    timer.shutdownNow();
  }

  /** A heartbeat keeps running while two locks form a cycle. */
  static void lockCycle() throws Exception {
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    timer.scheduleAtFixedRate(() -> {}, 1, 1, TimeUnit.MILLISECONDS);
    Lock a = new ReentrantLock();
    Lock b = new ReentrantLock();
    Thread other = start(() -> both(a, b));
    both(b, a);
    other.join();
    timer.shutdownNow();
  }

  static void both(Lock first, Lock second) {
    first.lock();
    second.lock();
    second.unlock();
    first.unlock();
  }

  /**
   * Correct: two threads keep each other busy until a third one, which must get its turn, stops
   * them.
   */
  static void pingPong() throws Exception {
    Semaphore ping = new Semaphore(1);
    Semaphore pong = new Semaphore(0);
    start(() -> done = true);
    start(
        () -> {
          while (!done) {
            ping.acquireUninterruptibly();
            pong.release();
          }
          pong.release();
        });
    while (!done) {
      pong.acquireUninterruptibly();
      ping.release();
    }
    ping.release();
  }

  /** Correct: a long computation, and a timer that ends a spin after an hour. */
  /** A field, because the collector would wake the thread of an unreachable timer. */
  static java.util.Timer alarm;

  static void longButFinite() throws Exception {
    java.util.stream.IntStream.range(0, 60_000).forEach(i -> spoon = i);
    long sum = 0;
    for (int i = 0; i < 60_000; i++) sum += spoon + i;
    alarm = new java.util.Timer(true);
    alarm.schedule(
        new java.util.TimerTask() {
          @Override
          public void run() {
            done = true;
          }
        },
        3_600_000);
    while (!done) Thread.sleep(10);
  }
}
