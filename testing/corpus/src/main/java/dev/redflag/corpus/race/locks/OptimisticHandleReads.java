// row: 35
// variable: dev.redflag.corpus.race.locks.OptimisticHandleReads.value
// variable: java.lang.Object[]
package dev.redflag.corpus.race.locks;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.StampedLock;

/** What handles read under an optimistic stamp, of a writer without the lock, has its own name. */
public class OptimisticHandleReads {
  Object value;

  public static void main(String[] args) throws Exception {
    VarHandle field =
        MethodHandles.lookup().findVarHandle(OptimisticHandleReads.class, "value", Object.class);
    VarHandle element = MethodHandles.arrayElementVarHandle(Object[].class);
    OptimisticHandleReads shared = new OptimisticHandleReads();
    Object[] values = new Object[2];
    StampedLock lock = new StampedLock();
    Threads.run(
        () -> {
          shared.value = "one"; // label: field
          values[1] = "one"; // label: element
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          long stamp = lock.tryOptimisticRead();
          Object one = field.get(shared); // race with: field
          Object other = element.get(values, 1); // race with: element
          boolean right = lock.validate(stamp);
          assert right && one == other;
        });
  }
}
