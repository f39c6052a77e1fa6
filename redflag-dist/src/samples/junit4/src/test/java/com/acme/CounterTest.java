package com.acme;

import org.junit.Test;

public class CounterTest {
  @Test
  public void races() throws Exception {
    Counter counter = new Counter();
    Thread other = new Thread(counter::increment);
    other.start();
    counter.increment();
    other.join();
  }

  @Test
  public void doesNotRace() {
    new Counter().increment();
  }
}
