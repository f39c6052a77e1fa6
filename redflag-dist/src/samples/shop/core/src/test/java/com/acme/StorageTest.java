package com.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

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

  @Test
  void aPriceDependsOnTheArticle() {
    assertEquals(70, new Prices().of(7));
  }

  @Test
  void theProjectsOwnArgLineApplies() {
    assertEquals("EUR", System.getProperty("shop.currency"));
  }
}
