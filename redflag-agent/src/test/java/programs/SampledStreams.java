package programs;

import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** One thread clears two collections under a lock while another thread reads them. */
public final class SampledStreams {
  private static final List<Integer> AMOUNTS = new ArrayList<>();
  private static final Set<TimeUnit> UNITS = EnumSet.noneOf(TimeUnit.class);
  private static volatile boolean started;
  private static volatile boolean done;

  public static void main(String[] args) throws InterruptedException {
    Thread writer =
        new Thread(
            () -> {
              while (!done) {
                clear();
                started = true;
              }
            });
    writer.start();
    while (!started) {
      Thread.onSpinWait();
    }
    switch (args[0]) {
      case "runLocked" -> runLocked();
      case "runUnlocked" -> runUnlocked();
      default -> iterateCopy();
    }
    done = true;
    writer.join();
  }

  private static synchronized void clear() {
    AMOUNTS.clear();
    UNITS.clear();
    UNITS.add(TimeUnit.DAYS);
  }

  private static int runLocked() {
    IntStream amounts = AMOUNTS.stream().mapToInt(Integer::intValue);
    synchronized (SampledStreams.class) {
      return amounts.sum();
    }
  }

  private static int runUnlocked() {
    IntStream amounts;
    synchronized (SampledStreams.class) {
      amounts = AMOUNTS.stream().mapToInt(Integer::intValue);
    }
    try {
      return amounts.sum();
    } catch (ConcurrentModificationException e) {
      return 0;
    }
  }

  private static TimeUnit iterateCopy() {
    Iterator<TimeUnit> copy;
    synchronized (SampledStreams.class) {
      copy = UNITS.iterator();
    }
    return copy.next();
  }
}
