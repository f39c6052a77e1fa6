package com.acme;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class LockersTest {
  @Test
  void rents() throws Exception {
    assertTrue(Lockers.rent(7));
  }
}
