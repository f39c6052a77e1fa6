package programs;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * A worker uses many arrays, and then most of one array very often. The main thread then writes one
 * element of that array without synchronization.
 */
public final class HotArrays {
  private static final int[] SHARED = new int[100];
  private static final AtomicInteger STEP = new AtomicInteger();
  private static volatile boolean released;

  private HotArrays() {}

  private static void touch(int[] array, int index) {
    array[index]++;
  }

  private static void await(int step) {
    while (STEP.getOpaque() < step) {
      Thread.onSpinWait();
    }
  }

  private static void work(boolean releases) {
    for (int i = 0; i < 50_000; i++) {
      touch(new int[1], 0);
    }
    for (int i = 0; i < 50_000; i++) {
      touch(SHARED, i % 50);
    }
    if (releases) {
      released = true;
    }
    for (int round = 0; round < 4; round++) {
      touch(SHARED, 7);
      STEP.setOpaque(2 * round + 1);
      await(2 * round + 2);
    }
  }

  /**
   * The arguments are the main thread's element, and whether the worker releases after its loop.
   */
  public static void main(String[] args) throws InterruptedException {
    boolean releases = Boolean.parseBoolean(args[1]);
    Thread worker = new Thread(() -> work(releases));
    worker.start();
    while (released != releases) {
      Thread.onSpinWait();
    }
    for (int round = 0; round < 4; round++) {
      await(2 * round + 1);
      touch(SHARED, Integer.parseInt(args[0]));
      STEP.setOpaque(2 * round + 2);
    }
    worker.join();
  }
}
