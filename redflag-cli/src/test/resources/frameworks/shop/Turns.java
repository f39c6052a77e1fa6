package shop;

import java.util.concurrent.atomic.AtomicBoolean;

/** Runs two tasks one after the other, in two threads that nothing orders. */
final class Turns {
  static void take(Runnable first, Runnable second) throws InterruptedException {
    AtomicBoolean done = new AtomicBoolean();
    Thread worker =
        new Thread(
            () -> {
              first.run();
              done.setOpaque(true);
            },
            "worker");
    worker.start();
    while (!done.getOpaque()) {
      Thread.yield();
    }
    second.run();
    worker.join();
  }
}
