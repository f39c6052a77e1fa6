package com.acme;

class MeterTest {
  @org.junit.jupiter.api.Test
  void races() throws Exception {
    Meter meter = new Meter();
    Thread other = new Thread(meter::add);
    other.start();
    meter.total();
    other.join();
  }
}
