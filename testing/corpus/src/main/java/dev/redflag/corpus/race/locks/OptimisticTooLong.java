// row: 35
// variable: dev.redflag.corpus.race.locks.OptimisticTooLong.thrown
// variable: dev.redflag.corpus.race.locks.OptimisticTooLong.skipped
// variable: dev.redflag.corpus.race.locks.OptimisticTooLong.behind
package dev.redflag.corpus.race.locks;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.concurrent.locks.StampedLock;

/** What is read behind the last validation is read plainly, however the method ends. */
public class OptimisticTooLong {
  static final StampedLock lock = new StampedLock();
  static int behind;
  static int skipped;
  static int thrown;

  static int read(boolean again) {
    long stamp = lock.tryOptimisticRead();
    lock.validate(stamp);
    int sum = skipped; // label: skipped
    if (again) {
      lock.validate(stamp);
    }
    return sum + behind; // label: behind
  }

  static boolean fail() {
    long stamp = lock.tryOptimisticRead();
    return lock.validate(stamp) && Integer.parseInt("none") > 0 && lock.validate(stamp);
  }

  public static void main(String[] args) throws Exception {
    Threads.run(
        () -> {
          read(false);
          try {
            fail();
          } catch (NumberFormatException expected) {
            int seen = thrown; // label: thrown
          }
          lock.validate(lock.tryOptimisticRead());
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          long stamp = lock.writeLock();
          behind = 1; // race with: behind
          skipped = 1; // race with: skipped
          thrown = 1; // race with: thrown
          lock.unlockWrite(stamp);
        });
  }
}
