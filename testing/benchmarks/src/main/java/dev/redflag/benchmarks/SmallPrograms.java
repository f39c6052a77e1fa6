package dev.redflag.benchmarks;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/** Correct programs of the size of a unit test, for measuring exploration. */
@NullMarked
public final class SmallPrograms {
  /** The arguments that {@link #main} accepts. */
  public static final List<String> NAMES = List.of("monitor", "pool");

  private static int total;

  private SmallPrograms() {}

  /** Lets three threads count under a monitor, or three tasks in a pool of two threads. */
  public static void main(String[] args) throws Exception {
    if ((args[0].equals("pool") ? countInPool() : countInThreads()) != 3) {
      throw new IllegalStateException("an update was lost");
    }
  }

  private static synchronized void add() {
    total++;
  }

  private static int countInThreads() throws InterruptedException {
    Thread[] threads = new Thread[3];
    for (int i = 0; i < threads.length; i++) {
      threads[i] = new Thread(SmallPrograms::add);
      threads[i].start();
    }
    for (Thread thread : threads) {
      thread.join();
    }
    return total;
  }

  private static int countInPool() throws InterruptedException {
    AtomicInteger count = new AtomicInteger();
    ExecutorService pool = Executors.newFixedThreadPool(2);
    Callable<Integer> task = () -> count.incrementAndGet();
    pool.invokeAll(List.of(task, task, task));
    pool.shutdown();
    return count.get();
  }
}
