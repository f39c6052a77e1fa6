import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Phaser;
import java.util.concurrent.locks.*;

/** Deadlocks of several shapes. With -Dforce, each occurs without a scheduler. */
public class Locks {
  static final Phaser BOTH = Boolean.getBoolean("force") ? new Phaser(2) : null;

  final Lock files = new ReentrantLock();
  final Lock names = new ReentrantLock();
  final Lock pages = new ReentrantLock();
  final Object stock = new Object();
  static final Object ORDERS = new Object();
  final ReadWriteLock index = new ReentrantReadWriteLock();
  final Map<String, Lock> byKey = new ConcurrentHashMap<>();

  static void meet() {
    if (BOTH != null) {
      BOTH.arriveAndAwaitAdvance();
    }
  }

  static void holding(Lock lock, Runnable task) {
    lock.lock();
    try {
      task.run();
    } finally {
      lock.unlock();
    }
  }

  void flush() {
    holding(
        files,
        () ->
            holding(
                names,
                () -> {
                  meet();
                  holding(pages, () -> {});
                }));
  }

  void evict() {
    holding(
        pages,
        () -> {
          meet();
          holding(files, () -> {});
        });
  }

  void buy() {
    synchronized (stock) {
      meet();
      synchronized (ORDERS) {
        Thread.yield();
      }
    }
  }

  void cancel() {
    synchronized (ORDERS) {
      meet();
      synchronized (stock) {
        Thread.yield();
      }
    }
  }

  Lock lockOf(String key) {
    return byKey.computeIfAbsent(key, any -> new ReentrantLock());
  }

  static void take(Lock lock) {
    lock.lock();
  }

  void rebuild() {
    take(index.writeLock());
    meet();
    take(lockOf("a"));
    lockOf("a").unlock();
    index.writeLock().unlock();
  }

  void update() {
    take(lockOf("a"));
    meet();
    take(index.writeLock());
    index.writeLock().unlock();
    lockOf("a").unlock();
  }

  static void nest(Object outer, Object inner) {
    synchronized (outer) {
      synchronized (inner) {
        Thread.yield();
      }
    }
  }

  void restock() {
    nest(stock, ORDERS);
  }

  void audit() {
    nest(ORDERS, stock);
  }

  static class Purse {
    final Lock lock = new ReentrantLock();

    void pay(Purse other) {
      holding(
          lock,
          () -> {
            meet();
            holding(other.lock, () -> {});
          });
    }
  }

  public static void main(String[] args) throws Exception {
    Locks locks = new Locks();
    Purse mine = new Purse();
    Purse yours = new Purse();
    switch (args[0]) {
      case "helper" -> both(locks::flush, locks::evict);
      case "monitors" -> both(locks::buy, locks::cancel);
      case "pair" -> both(locks::restock, locks::audit);
      case "parts" -> both(locks::rebuild, locks::update);
      default -> both(() -> mine.pay(yours), () -> yours.pay(mine));
    }
  }

  static void both(Runnable first, Runnable second) throws InterruptedException {
    Thread[] threads = {new Thread(first, "one"), new Thread(second, "two")};
    for (Thread thread : threads) {
      thread.setDaemon(true);
      thread.start();
    }
    if (BOTH == null) {
      threads[0].join();
      threads[1].join();
    }
    while (BOTH != null && ManagementFactory.getThreadMXBean().findDeadlockedThreads() == null) {
      Thread.yield();
    }
  }
}
