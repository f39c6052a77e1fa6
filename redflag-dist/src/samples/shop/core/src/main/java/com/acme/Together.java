package com.acme;

import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/** Runs an action in two threads of a pool. Nothing orders the two executions. */
public final class Together {
  private Together() {}

  public static void run(ExecutorService pool, Runnable action) throws Exception {
    CyclicBarrier start = new CyclicBarrier(2);
    Future<?> one = pool.submit(() -> after(start, action));
    Future<?> two = pool.submit(() -> after(start, action));
    one.get();
    two.get();
  }

  static Void after(CyclicBarrier start, Runnable action) throws Exception {
    start.await();
    action.run();
    return null;
  }
}
