// row: 35
package dev.redflag.corpus.norace.locks;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.util.concurrent.locks.StampedLock;

/** Atomic reads under an optimistic stamp stay atomic, whether it is validated or not. */
public class OptimisticAtomicReads {
  volatile int value;

  public static void main(String[] args) throws Exception {
    Field field = OptimisticAtomicReads.class.getDeclaredField("value");
    VarHandle handle =
        MethodHandles.lookup().findVarHandle(OptimisticAtomicReads.class, "value", int.class);
    OptimisticAtomicReads shared = new OptimisticAtomicReads();
    StampedLock lock = new StampedLock();
    Threads.run(
        () -> {
          long stamp = lock.tryOptimisticRead();
          int sum = shared.value + field.getInt(shared);
          Barrier.signal(1);
          Barrier.await(2);
          lock.validate(stamp);
          lock.tryOptimisticRead();
          sum += (int) handle.getOpaque(shared);
          new StampedLock().tryOptimisticRead();
          assert sum == 1;
        },
        () -> {
          Barrier.await(1);
          shared.value = 1;
          Barrier.signal(2);
        });
  }
}
