package engine;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

/** Uses two classes under locks that their initializers need. */
public class Engine {
  private static final ReentrantLock LABELS = new ReentrantLock();
  private static final AtomicInteger USES = new AtomicInteger();

  public static synchronized void boot() {
    if (USES.getAndIncrement() == 0) {
      Plugins.count();
    }
  }

  public static String label() {
    LABELS.lock();
    try {
      return USES.getAndIncrement() == 0 ? Labels.FIRST : "later";
    } finally {
      LABELS.unlock();
    }
  }

  public static class Plugins {
    static {
      boot();
    }

    public static int count() {
      return 0;
    }
  }

  public static class Labels {
    public static final String FIRST = label();
  }
}
