// row: 35
package dev.redflag.corpus.norace.locks;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.concurrent.locks.StampedLock;

/**
 * Stamps that are validated again and again, within one another, by a conversion, late or never.
 */
public class OptimisticSections {
  static final StampedLock lock = new StampedLock();
  static final StampedLock inner = new StampedLock();
  static final int[] values = new int[4200];
  static int guarded;

  static boolean isRight(long stamp) {
    return lock.validate(stamp);
  }

  static int stepByStep() {
    long stamp;
    if ((stamp = lock.tryOptimisticRead()) == 0) {
      return -1;
    }
    int sum = 0;
    for (int i = 0; i < 3; i++) {
      sum += values[i];
      if (!isRight(stamp)) {
        throw new IllegalStateException();
      }
    }
    return sum;
  }

  static int nested() {
    long stamp = lock.tryOptimisticRead();
    int sum = values[0];
    long other = inner.tryOptimisticRead();
    sum += values[1] + stepByStep() + values[2];
    return inner.validate(other) && lock.validate(stamp) ? sum : -1;
  }

  static int all() {
    long stamp = lock.tryOptimisticRead();
    int[] copy = values.clone();
    return lock.validate(stamp) ? copy.length : -1;
  }

  static int converted() {
    long stamp = lock.tryOptimisticRead();
    int seen = values[0];
    stamp = lock.tryConvertToOptimisticRead(stamp);
    seen += values[1];
    return lock.validate(stamp) ? seen : -1;
  }

  static int withAMonitor() {
    long stamp = inner.tryOptimisticRead();
    int seen;
    synchronized (OptimisticSections.class) {
      seen = guarded;
    }
    Barrier.signal(1);
    Barrier.await(2);
    return inner.validate(stamp) ? seen : -1;
  }

  static int givenUp(boolean wanted) {
    long stamp = inner.tryOptimisticRead();
    if (wanted) {
      return inner.validate(stamp) ? 0 : -1;
    }
    synchronized (OptimisticSections.class) {
      return guarded;
    }
  }

  static void notConverted() {
    long stamp = lock.tryOptimisticRead();
    int seen = values[0];
    Barrier.signal(3);
    Barrier.await(4);
    stamp = lock.tryConvertToOptimisticRead(stamp);
    seen += values[1];
    stamp = lock.tryConvertToWriteLock(stamp);
    lock.unlockWrite(stamp == 0 ? lock.writeLock() : stamp);
  }

  public static void main(String[] args) throws Exception {
    Threads.run(
        () -> {
          int sum = withAMonitor() + stepByStep() + nested() + all() + converted();
          notConverted();
          sum += givenUp(false);
          Barrier.signal(5);
          Barrier.await(6);
          System.out.println(sum);
        },
        () -> {
          Barrier.await(1);
          synchronized (OptimisticSections.class) {
            guarded = 1;
          }
          Barrier.signal(2);
          Barrier.await(3);
          long stamp = lock.writeLock();
          values[0] = values[1] = values[2] = values[4199] = 1;
          lock.unlockWrite(stamp);
          Barrier.signal(4);
          Barrier.await(5);
          synchronized (OptimisticSections.class) {
            guarded = 2;
          }
          Barrier.signal(6);
        });
  }
}
