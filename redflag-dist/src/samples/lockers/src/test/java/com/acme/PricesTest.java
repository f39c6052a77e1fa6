package com.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class PricesTest {
  @Test
  void showsAPrice() {
    assertEquals("3", Prices.show(3));
  }
}
