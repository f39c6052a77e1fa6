package p;

import java.util.concurrent.atomic.AtomicInteger;

record Reader(AtomicInteger value) implements Runnable {
  public void run() {
    System.out.println("v1 " + (value.get() >= 0));
  }
}
