package programs;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/**
 * Sites that run 100 million times in one thread, and race only afterwards. The arguments are the
 * kind of location, whether the second thread is "new" or has been "waiting" from the start, and
 * optionally for how many seconds the threads race.
 */
public final class LateRaces {
  private static final int WARM_UP = 100_000_000;

  private int field;
  private final int[] elements = new int[4];
  private final Map<String, String> map = new HashMap<>(Map.of("key", "value"));

  private void access(String kind, int times) {
    switch (kind) {
      case "field" -> {
        for (int i = 0; i < times; i++) {
          field++;
        }
      }
      case "element" -> {
        for (int i = 0; i < times; i++) {
          elements[i & 3]++;
        }
      }
      case "map" -> {
        for (int i = 0; i < times; i++) {
          map.put("key", "value");
        }
      }
      default -> {
        for (int i = 0; i < times; i++) {
          if (field == i - times) {
            throw new AssertionError();
          }
        }
      }
    }
  }

  private void race(String kind, long nanos) {
    long start = System.nanoTime();
    while (System.nanoTime() - start < nanos) {
      access(kind, 1_000);
    }
  }

  public static void main(String[] args) throws InterruptedException {
    String kind = args[0];
    long nanos = args.length > 2 ? Long.parseLong(args[2]) * 1_000_000_000 : Long.MAX_VALUE;
    LateRaces shared = new LateRaces();
    CountDownLatch warm = new CountDownLatch(1);
    Thread second =
        new Thread(
            () -> {
              try {
                warm.await();
              } catch (InterruptedException e) {
                return;
              }
              if (kind.equals("coldWrite")) {
                shared.field = 1;
              } else {
                shared.race(kind, nanos);
              }
            });
    if (args[1].equals("waiting")) {
      second.start();
    }
    for (int i = 0; i < WARM_UP / 1_000; i++) {
      shared.access(kind, 1_000);
    }
    if (args[1].equals("new")) {
      second.start();
    }
    warm.countDown();
    shared.race(kind, nanos);
    second.join();
  }
}
