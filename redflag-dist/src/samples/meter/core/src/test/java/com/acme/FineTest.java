package com.acme;

class FineTest {
  @org.junit.jupiter.api.Test
  void adds() {
    new Meter().add();
  }
}
