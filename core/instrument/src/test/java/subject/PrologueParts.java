package subject;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.StampedLock;

/** Constructs that the other subjects lack, above all those that get exception handlers. */
public final class PrologueParts {
  private PrologueParts() {}

  /** Waits, inside and outside of a block. */
  public static void waits(Object monitor) throws InterruptedException {
    monitor.wait(1);
    synchronized (monitor) {
      monitor.wait(1, 1);
      monitor.notifyAll();
    }
  }

  /** Has blocks within blocks, and within a handler's range. */
  public static long nestedBlocks(Object one, Object other, long[] values) {
    try {
      synchronized (one) {
        synchronized (other) {
          return values[0]++;
        }
      }
    } catch (IndexOutOfBoundsException e) {
      synchronized (other) {
        return -1;
      }
    }
  }

  /** Makes calls that may change their receiver and then throw. */
  public static void changesAndThrows(List<String> list, Map<String, String> map) {
    list.addAll(new ArrayList<>(map.keySet()));
    map.putAll(Map.of("key", "value"));
    try {
      list.removeIf(String::isEmpty);
    } finally {
      list.sort(null);
    }
  }

  /** Takes a stamp that is validated and one that is not. */
  public static int stamps(StampedLock lock, int[] values) {
    long stamp = lock.tryOptimisticRead();
    int value = values[0];
    if (lock.validate(stamp)) {
      return value;
    }
    return lock.tryOptimisticRead() != 0 ? values[1] : 0;
  }

  /** Accesses an atomic variable in all modes. */
  public static long atomics(AtomicLongArray atomic) {
    atomic.setPlain(0, atomic.getPlain(1));
    atomic.set(1, 2);
    return atomic.compareAndExchange(0, 1, 2);
  }

  /** Calls the JDK in ways that have hooks of their own. */
  public static int calls(Selector selector, InputStream in, byte[] bytes) throws IOException {
    Reference.reachabilityFence(new WeakReference<>(bytes, new ReferenceQueue<>()));
    selector.wakeup();
    return selector.select(1) + in.read(bytes);
  }
}
