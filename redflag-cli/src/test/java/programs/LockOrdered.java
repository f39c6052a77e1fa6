package programs;

import java.util.ArrayList;
import java.util.List;
import java.util.Vector;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Logger;

/** Accesses that only a lock orders. The name of each field says what prediction makes of it. */
public final class LockOrdered {
  private static final Object MONITOR = new Object();
  private static int predictedMonitor;
  private static int predictedLock;
  private static int suspectedFlag;
  private static int suspectedList;
  private static int suspectedUnmodelled;
  private static int suspectedOutsideLock;
  private static int suspectedExcluded;
  private static int suspectedJdkMonitor;
  private static int suspectedReference;
  private static int suspectedLogger;
  private static int guarded;
  private static int published;
  private static boolean flag;
  private static volatile boolean ready;

  private LockOrdered() {}

  /** The test excludes this class from checking. */
  static final class Excluded {
    private boolean set;

    synchronized boolean testAndSet() {
      boolean before = set;
      set = true;
      return before;
    }
  }

  /**
   * A class of its own, because all lambdas of a class with such references count as unobserved.
   */
  static final class References {
    private References() {}

    static Runnable increment(LongAdder adder) {
      return adder::increment;
    }

    static Runnable sum(LongAdder adder) {
      return adder::sum;
    }
  }

  /** Takes a lock and updates an atomic variable for each message, as Logback does. */
  static final class CountingLogger extends Logger {
    private final AtomicInteger messages = new AtomicInteger();

    CountingLogger() {
      super("counting", null);
    }

    @Override
    public synchronized void info(String message) {
      messages.incrementAndGet();
    }
  }

  private static void locked(Runnable action) {
    synchronized (MONITOR) {
      action.run();
    }
  }

  private static void locked(ReentrantLock lock) {
    lock.lock();
    lock.unlock();
  }

  public static void main(String[] args) {
    InTurn.run(
        () -> {
          predictedMonitor = 1;
          locked(() -> {});
          System.out.println("written");
        },
        () -> {
          locked(() -> {});
          System.out.println(predictedMonitor);
        });
    ReentrantLock lock = new ReentrantLock();
    InTurn.run(
        () -> {
          predictedLock = 1;
          locked(lock);
        },
        () -> {
          locked(lock);
          predictedLock = 2;
        });
    InTurn.run(
        () -> {
          suspectedFlag = 1;
          locked(() -> flag = true);
        },
        () -> locked(() -> suspectedFlag = flag ? 2 : 3));
    List<String> list = new ArrayList<>();
    InTurn.run(
        () -> {
          suspectedList = 1;
          locked(() -> list.add(""));
        },
        () -> locked(() -> suspectedList = list.size()));
    LongAdder adder = new LongAdder();
    InTurn.run(
        () -> {
          suspectedUnmodelled = 1;
          locked(() -> adder.add(1));
        },
        () -> locked(() -> suspectedUnmodelled = adder.intValue()));
    InTurn.run(
        () -> {
          suspectedReference = 1;
          locked(References.increment(adder));
        },
        () -> {
          locked(References.sum(adder));
          suspectedReference = 2;
        });
    InTurn.run(
        () -> {
          suspectedOutsideLock = 1;
          locked(() -> {});
          adder.add(100);
        },
        () -> {
          if (adder.sum() >= 100) {
            locked(() -> {});
            suspectedOutsideLock = 2;
          }
        });
    Excluded excluded = new Excluded();
    InTurn.run(
        () -> {
          suspectedExcluded = 1;
          excluded.testAndSet();
        },
        () -> suspectedExcluded = excluded.testAndSet() ? 2 : 3);
    @SuppressWarnings("JdkObsolete")
    List<String> vector = new Vector<>();
    InTurn.run(
        () -> {
          suspectedJdkMonitor = 1;
          vector.add("");
        },
        () -> suspectedJdkMonitor = vector.size());
    Logger log = new CountingLogger();
    InTurn.run(
        () -> {
          suspectedLogger = 1;
          log.info("set");
        },
        () -> {
          log.info("get");
          System.out.println(suspectedLogger);
        });
    InTurn.run(() -> locked(() -> guarded++), () -> locked(() -> guarded++));
    InTurn.run(
        () -> {
          published = 1;
          ready = true;
        },
        () -> published = ready ? 2 : 3);
    System.out.println(
        predictedLock
            + suspectedFlag
            + suspectedList
            + suspectedUnmodelled
            + suspectedReference
            + suspectedOutsideLock
            + suspectedExcluded
            + suspectedJdkMonitor
            + guarded
            + published);
  }
}
