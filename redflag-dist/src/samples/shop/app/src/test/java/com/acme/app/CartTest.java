package com.acme.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.acme.Cart;
import com.acme.Prices;
import com.acme.Together;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CartTest {
  private static final ExecutorService POOL = Executors.newFixedThreadPool(2);

  @AfterAll
  static void stopPool() {
    POOL.shutdown();
  }

  @Test
  @Order(1)
  void startsThePool() throws Exception {
    Together.run(POOL, () -> new Cart().add(1));
  }

  @Test
  @Order(2)
  void addsConcurrently() throws Exception {
    Cart cart = new Cart();
    Together.run(POOL, () -> cart.add(5));
  }

  @Test
  void usesThePoolAfterwards() throws Exception {
    Together.run(POOL, () -> assertEquals(0, new Cart().total()));
  }

  @Test
  void addsUp() {
    Cart cart = new Cart();
    cart.add(2);
    cart.add(3);
    assertEquals(5, cart.total());
  }

  @Test
  void takesPricesFromAMock() {
    Prices prices = mock(Prices.class);
    when(prices.of(1)).thenReturn(9);
    Cart cart = new Cart();
    cart.add(prices.of(1));
    assertEquals(9, cart.total());
  }
}
