package programs;

import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Opposite lock orders. Each case has its own methods, whose names say what is expected. */
public final class LockOrders {
  private LockOrders() {}

  static void possibleMonitors(Object first, Object second) {
    synchronized (first) {
      synchronized (second) {
        Thread.onSpinWait();
      }
    }
  }

  static void possibleRing(Object first, Object second) {
    synchronized (first) {
      synchronized (second) {
        Thread.onSpinWait();
      }
    }
  }

  static void possibleLocks(Lock first, Lock second) {
    first.lock();
    second.lock();
    second.unlock();
    first.unlock();
  }

  static void safeMonitors(Object first, Object second) {
    synchronized (first) {
      synchronized (second) {
        Thread.onSpinWait();
      }
    }
  }

  static void safeReaders(Lock first, Lock second) {
    first.lock();
    second.lock();
    second.unlock();
    first.unlock();
  }

  static void safeTry(Lock first, Lock second) {
    first.lock();
    if (second.tryLock()) {
      second.unlock();
    }
    first.unlock();
  }

  static void safeGate(Object gate, Object first, Object second) {
    synchronized (gate) {
      safeMonitors(first, second);
    }
  }

  private static Object[] monitors() {
    return new Object[] {new Object(), new Object(), new Object()};
  }

  public static void main(String[] args) {
    Object[] pair = monitors();
    InTurn.run(() -> possibleMonitors(pair[0], pair[1]), () -> possibleMonitors(pair[1], pair[0]));
    Object[] ring = monitors();
    InTurn.run(
        () -> possibleRing(ring[0], ring[1]),
        () -> possibleRing(ring[1], ring[2]),
        () -> possibleRing(ring[2], ring[0]));
    Lock[] locks = {new ReentrantLock(), new ReentrantReadWriteLock().writeLock()};
    InTurn.run(() -> possibleLocks(locks[0], locks[1]), () -> possibleLocks(locks[1], locks[0]));

    Object[] gated = monitors();
    InTurn.run(
        () -> safeGate(gated[2], gated[0], gated[1]), () -> safeGate(gated[2], gated[1], gated[0]));
    Object[] alone = monitors();
    safeMonitors(alone[0], alone[1]);
    safeMonitors(alone[1], alone[0]);
    Object[] joined = monitors();
    InTurn.run(() -> safeMonitors(joined[0], joined[1]));
    InTurn.run(() -> safeMonitors(joined[1], joined[0]));
    Lock[] tried = {new ReentrantLock(), new ReentrantLock()};
    InTurn.run(() -> safeTry(tried[0], tried[1]), () -> safeReaders(tried[1], tried[0]));
    Lock[] read = {
      new ReentrantReadWriteLock().readLock(), new ReentrantReadWriteLock().readLock()
    };
    InTurn.run(() -> safeReaders(read[0], read[1]), () -> safeReaders(read[1], read[0]));
  }
}
