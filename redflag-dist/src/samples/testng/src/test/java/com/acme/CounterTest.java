package com.acme;

import org.testng.annotations.Test;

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
