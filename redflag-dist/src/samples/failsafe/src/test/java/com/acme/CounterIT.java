package com.acme;

import org.junit.jupiter.api.Test;

class CounterIT {
  @Test
  void races() throws Exception {
    Counter counter = new Counter();
    Thread other = new Thread(counter::increment);
    other.start();
    counter.increment();
    other.join();
  }

  @Test
  void doesNotRace() {
    new Counter().increment();
  }
}
