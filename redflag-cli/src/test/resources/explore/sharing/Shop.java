import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;

/** The project's classes. */
class Shop {
  static class Counter {
    private int count;

    synchronized void add() {
      count++;
    }
  }

  /** It has only a final field, which the detector does not check. */
  static class Cache {
    private final Map<String, String> entries = new ConcurrentHashMap<>();

    void put(String key) {
      entries.put(key, key);
    }
  }

  static class Ids {
    private static final AtomicLong NEXT = new AtomicLong();

    static long next() {
      return NEXT.incrementAndGet();
    }
  }

  /** Its second thread runs only the code of another class. */
  static class Mailbox {
    private final List<String> letters = Collections.synchronizedList(new ArrayList<>());

    Runnable postman() {
      return new Runnable() {
        @Override
        public void run() {
          letters.add("letter");
        }
      };
    }
  }

  static class Locking {
    static void run(Object lock, Runnable task) {
      synchronized (lock) {
        task.run();
      }
    }
  }

  static class Flag {
    volatile boolean done;
  }

  static class NeverLoaded {
    volatile int state;
  }

  static class Order {
    int alone;
    int limit = 7;
    int handedOver;
    int inTurn;
    int racy;
  }
}
