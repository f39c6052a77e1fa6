package com.acme;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class StorageTest {
  private static final ExecutorService POOL = Executors.newFixedThreadPool(2);

  @AfterAll
  static void stopPool() {
    POOL.shutdown();
  }

  @Test
  void pricesAreCached() throws Exception {
    Prices prices = new Prices();
    Together.run(
        POOL,
        () -> {
          for (int i = 0; i < 200; i++) {
            assertEquals(i % 40 * 10, prices.of(i % 40));
          }
        });
  }

  @Test
  void ordersAreStoredConcurrently() throws Exception {
    Orders orders = new Orders("concurrent");
    Together.run(
        POOL,
        () -> {
          for (int i = 0; i < 20; i++) {
            orders.add("tea");
            orders.count();
          }
        });
    assertEquals(40, orders.count());
  }

  @Test
  void thereAreNoOrdersAtFirst() {
    assertEquals(0, new Orders("empty").count());
  }

  /** Logback counts its loggers under the lock of each logger's parent, which is a race. */
  @Test
  void loggersAreCreatedConcurrently() throws Exception {
    AtomicInteger parents = new AtomicInteger();
    CyclicBarrier ready = new CyclicBarrier(2);
    Together.run(
        POOL,
        () -> {
          String parent = LoggerFactory.getLogger("shop" + parents.incrementAndGet()).getName();
          assertDoesNotThrow(() -> ready.await());
          LoggerFactory.getLogger(parent + ".orders").debug("ready");
        });
  }

  @Test
  void theProjectsOwnArgLineApplies() {
    assertEquals("EUR", System.getProperty("shop.currency"));
  }
}
