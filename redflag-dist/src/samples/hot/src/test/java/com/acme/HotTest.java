package com.acme;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The first test retires the counter's sites in both threads. The second one races there once. */
@TestMethodOrder(MethodOrderer.MethodName.class)
class HotTest {
  private static final ExecutorService POOL = Executors.newSingleThreadExecutor();

  private static void count(Counter counter, int times) {
    for (int i = 0; i < times; i++) {
      counter.increment();
    }
  }

  @Test
  void heatsUp() throws Exception {
    count(new Counter(), 100_000);
    POOL.submit(() -> count(new Counter(), 100_000)).get();
  }

  @Test
  void races() throws Exception {
    Counter shared = new Counter();
    Future<?> other = POOL.submit(() -> count(shared, 1));
    count(shared, 1);
    other.get();
  }
}
