// row: 35
// variable: dev.redflag.corpus.race.locks.OptimisticCalls.value
// variable: java.util.HashMap
package dev.redflag.corpus.race.locks;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.StampedLock;

/** What calls read under an optimistic stamp races with a writer without the lock. */
public class OptimisticCalls implements Cloneable {
  final Map<Integer, Integer> map = new HashMap<>(Map.of(1, 1));
  int value;

  Object read(StampedLock lock) throws CloneNotSupportedException {
    long stamp = lock.tryOptimisticRead();
    Object copy = super.clone(); // race with: field
    map.get(1); // race with: map
    return lock.validate(stamp) ? copy : null;
  }

  public static void main(String[] args) throws Exception {
    OptimisticCalls shared = new OptimisticCalls();
    Threads.run(
        () -> {
          shared.value = 1; // label: field
          shared.map.put(1, 2); // label: map
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          shared.read(new StampedLock());
        });
  }
}
