package dev.redflag.benchmarks;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/**
 * Behaves like a test suite with known races, and prints how long they hold their threads and how
 * late a thread is that wakes every millisecond. Each figure is one line, {@code NAME=VALUE}.
 */
@NullMarked
public final class KnownRaces {
  private static final int ROUNDS = 200;
  private static final long ROUND_NANOS = 40_000_000;
  private static final long TICK_NANOS = 1_000_000;

  /** How often each race occurs in one round. */
  private static final int FIXTURES = 10;

  /** About the depth of a test method under JUnit and Surefire. */
  private static final int DEPTH = 70;

  private static volatile boolean done;

  /** State that is as short-lived as a test. */
  private static final class Fixture {
    long limit;
    boolean stopped;
    final int[] slots = new int[4];
    final List<String> names = new ArrayList<>(List.of("first"));
  }

  /** The accesses that race, each on a variable of its own. */
  private enum Race {
    LONG_FIELD,
    FLAG,
    ARRAY_ELEMENT,
    JDK_OBJECT;

    void access(Fixture fixture) {
      if (this == LONG_FIELD) {
        fixture.limit = Math.max(fixture.limit, 1);
      } else if (this == FLAG) {
        fixture.stopped = !fixture.stopped;
      } else if (this == ARRAY_ELEMENT) {
        fixture.slots[0]++;
      } else {
        fixture.names.set(0, "second");
      }
    }
  }

  /** The time of each access, by round and fixture, and then by race. */
  private final long[][] elapsed = new long[ROUNDS * FIXTURES][Race.values().length];

  private KnownRaces() {}

  /** Runs the rounds and prints the figures. Times are in microseconds. */
  public static void main(String[] args) throws InterruptedException {
    KnownRaces suite = new KnownRaces();
    long[] delays = new long[(int) (ROUNDS * ROUND_NANOS / TICK_NANOS) * 10];
    int[] ticks = {0};
    Thread ticker = new Thread(() -> ticks[0] = tick(delays), "ticker");
    ticker.start();
    for (int round = 0; round < ROUNDS; round++) {
      suite.runRound(round);
    }
    done = true;
    ticker.join();
    long[] measured = Arrays.copyOf(delays, ticks[0]);
    print("delay-99.9", percentile(measured, 0.999));
    print("delay-max", percentile(measured, 1));
    print("first", percentile(suite.elapsed[0], 1));
    long[] repeated = Arrays.stream(suite.elapsed).skip(1).flatMapToLong(Arrays::stream).toArray();
    print("repeat-median", percentile(repeated, 0.5));
    print("repeat-99", percentile(repeated, 0.99));
    long collections = 0;
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      collections += collector.getCollectionCount();
    }
    System.out.println("collections=" + collections);
  }

  /** A worker accesses each variable after the main thread has, without synchronization. */
  private void runRound(int round) throws InterruptedException {
    long end = System.nanoTime() + ROUND_NANOS;
    Fixture[] fixtures = new Fixture[FIXTURES];
    Arrays.setAll(fixtures, i -> new Fixture());
    Runnable timed =
        () -> {
          LockSupport.parkNanos(ROUND_NANOS / 2);
          for (int i = 0; i < FIXTURES; i++) {
            accessAll(fixtures[i], elapsed[round * FIXTURES + i]);
          }
        };
    Thread worker = new Thread(() -> descend(DEPTH, timed), "worker");
    descend(
        DEPTH,
        () -> {
          worker.start();
          for (Fixture fixture : fixtures) {
            accessAll(fixture, new long[Race.values().length]);
          }
        });
    worker.join();
    allocate();
    LockSupport.parkNanos(end - System.nanoTime());
  }

  private static void accessAll(Fixture fixture, long[] times) {
    int i = 0;
    for (Race race : Race.values()) {
      long before = System.nanoTime();
      race.access(fixture);
      long after = System.nanoTime();
      times[i++] = after - before;
    }
  }

  private static void descend(int depth, Runnable work) {
    if (depth == 0) {
      work.run();
    } else {
      descend(depth - 1, work);
    }
  }

  /** Creates garbage of the kinds that need shadows: arrays, JDK objects and monitors. */
  private static Map<Integer, List<int[]>> allocate() {
    Map<Integer, List<int[]>> data = new HashMap<>();
    for (int i = 0; i < 2_000; i++) {
      List<int[]> list = new ArrayList<>();
      int[] numbers = new int[64];
      numbers[i % 64] = i;
      synchronized (list) {
        list.add(numbers);
      }
      data.put(i, list);
    }
    return data;
  }

  /** Sleeps for a millisecond at a time, and returns the number of delays that it has recorded. */
  private static int tick(long[] delays) {
    int count = 0;
    while (!done && count < delays.length) {
      long before = System.nanoTime();
      LockSupport.parkNanos(TICK_NANOS);
      delays[count++] = Math.max(0, System.nanoTime() - before - TICK_NANOS);
    }
    return count;
  }

  private static long percentile(long[] values, double share) {
    long[] sorted = values.clone();
    Arrays.sort(sorted);
    return sorted[(int) Math.ceil(share * sorted.length) - 1];
  }

  private static void print(String name, long nanos) {
    System.out.printf(Locale.ROOT, "%s=%.1f%n", name, nanos / 1e3);
  }
}
