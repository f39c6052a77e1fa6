package p;

import java.util.concurrent.atomic.AtomicInteger;

public class Main {
  public static void main(String[] args) throws Exception {
    AtomicInteger value = new AtomicInteger();
    Thread t = new Thread(new Reader(value));
    t.start();
    value.setPlain(1); // races with the atomic read in Reader
    t.join();
  }
}
