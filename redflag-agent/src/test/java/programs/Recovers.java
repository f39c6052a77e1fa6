package programs;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/** Fills the heap, and drops its cache in a handler whose sites have never run. */
public final class Recovers {
  private static final List<String> STEPS =
      List.of("static", "field", "monitor", "element", "collection", "lock");

  private static List<long[]> cache = new ArrayList<>();

  private final ReentrantLock lock = new ReentrantLock();
  private final int[] counts = new int[100];
  private final List<String> notes = new ArrayList<>(List.of("a note"));
  private volatile boolean isFull;
  private int failures;

  private Recovers() {}

  private static void fill() {
    while (true) {
      cache.add(new long[20]);
    }
  }

  private void handle(int step) {
    switch (step) {
      case 1 -> {
        failures++;
        isFull = !isFull && failures > 0;
      }
      case 2 -> {
        synchronized (this) {
          notifyAll();
        }
      }
      case 3 -> counts[50]++;
      case 4 -> notes.clear();
      case 5 -> {
        lock.lock();
        try {
          failures++;
        } finally {
          lock.unlock();
        }
      }
      default -> {}
    }
  }

  public static void main(String[] args) throws InterruptedException {
    int step = STEPS.indexOf(args[0]);
    Recovers program = new Recovers();
    Thread other = new Thread(() -> {});
    other.start();
    try {
      fill();
    } catch (OutOfMemoryError e) {
      program.handle(step);
      cache = null;
    }
    other.join();
    System.out.println("recovered");
  }
}
