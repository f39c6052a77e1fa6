package programs;

import java.util.concurrent.CountDownLatch;

/** Two threads update one field on one line. */
public final class Counters {
  static int hits;

  private Counters() {}

  static void hit() {
    hits++;
  }

  public static void main(String[] args) throws InterruptedException {
    CountDownLatch started = new CountDownLatch(2);
    Runnable work =
        () -> {
          started.countDown();
          while (started.getCount() > 0) {
            Thread.onSpinWait();
          }
          for (int i = 0; i < 1_000; i++) {
            hit();
          }
        };
    Thread other = new Thread(work);
    other.start();
    work.run();
    other.join();
  }
}
