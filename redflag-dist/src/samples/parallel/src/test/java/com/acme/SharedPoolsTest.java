package com.acme;

import io.netty.util.concurrent.DefaultEventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/**
 * An innocent test starts the threads of all pools, and keeps running while the other tests race on
 * them. In each of those, both accesses are made by threads of the pools.
 */
class SharedPoolsTest {
  private static final CountDownLatch STARTED = new CountDownLatch(1);
  private static final CountDownLatch RACED = new CountDownLatch(6);
  private static final List<ExecutorService> POOLS = new ArrayList<>();
  private static final List<Timer> TIMERS = new ArrayList<>();

  @Test
  void innocent() throws Exception {
    for (int i = 0; i < 2; i++) {
      POOLS.add(Executors.newSingleThreadExecutor());
      POOLS.add(new ForkJoinPool(1));
      POOLS.add(Executors.newScheduledThreadPool(1));
      POOLS.add(new DefaultEventExecutor());
      POOLS.add(Executors.newFixedThreadPool(1));
      TIMERS.add(new Timer(true));
    }
    for (ExecutorService pool : POOLS) {
      pool.submit(() -> new Counter().increment()).get();
    }
    STARTED.countDown();
    RACED.await();
  }

  @Test
  void racesOnAThreadPool() throws Exception {
    race(side -> POOLS.get(5 * side));
  }

  @Test
  void racesOnAForkJoinPool() throws Exception {
    race(side -> POOLS.get(5 * side + 1));
  }

  @Test
  void racesOnAScheduledPool() throws Exception {
    race(side -> task -> scheduler(side).schedule(task, 1, TimeUnit.MILLISECONDS));
  }

  @Test
  void racesOnALibrarysPool() throws Exception {
    race(side -> POOLS.get(5 * side + 3));
  }

  @Test
  void racesInStagesOfAFuture() throws Exception {
    race(
        side ->
            task -> {
              Executor pool = POOLS.get(5 * side + 4);
              CompletableFuture.runAsync(() -> {}, pool).thenRunAsync(task, pool);
            });
  }

  @Test
  void racesOnATimer() throws Exception {
    race(side -> task -> TIMERS.get(side).schedule(timerTask(task), 0));
  }

  @AfterAll
  static void stopPools() {
    POOLS.forEach(ExecutorService::shutdown);
  }

  private interface Pools {
    Executor of(int side);
  }

  private static void race(Pools pools) throws Exception {
    STARTED.await();
    try {
      Counter counter = new Counter();
      CountDownLatch done = new CountDownLatch(2);
      for (int side = 0; side < 2; side++) {
        pools
            .of(side)
            .execute(
                () -> {
                  counter.increment();
                  done.countDown();
                });
      }
      done.await();
    } finally {
      RACED.countDown();
    }
  }

  private static ScheduledExecutorService scheduler(int side) {
    return (ScheduledExecutorService) POOLS.get(5 * side + 2);
  }

  private static TimerTask timerTask(Runnable task) {
    return new TimerTask() {
      @Override
      public void run() {
        task.run();
      }
    };
  }
}
