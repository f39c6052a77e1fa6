package com.acme;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class HeapIT {
  @Test
  void theProjectsOwnArgLineApplies() {
    assertTrue(Runtime.getRuntime().maxMemory() <= 256 << 20);
  }
}
