package programs.model;

import java.lang.reflect.Method;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Virtual threads share a spin lock, whose owner never blocks. If a hook unmounted the owner, the
 * spinning threads would occupy all carriers, and the program would hang.
 */
public final class VirtualSpinLock {
  private static final int THREADS = 20_000;
  private static final AtomicBoolean BUSY = new AtomicBoolean();

  private static int unguarded;

  private VirtualSpinLock() {}

  private static final class Ticket {
    volatile boolean punched;
    final int[] holes = new int[1];

    void punch() {
      punched = true;
      holes[0]++;
      unguarded++;
    }
  }

  private static void punchAlone(Ticket ticket) {
    while (!BUSY.compareAndSet(false, true)) {
      Thread.onSpinWait();
    }
    ticket.punch();
    BUSY.set(false);
  }

  public static void main(String[] args) throws Exception {
    Method start = Thread.class.getMethod("startVirtualThread", Runnable.class);
    CountDownLatch done = new CountDownLatch(THREADS);
    for (int i = 0; i < THREADS; i++) {
      Ticket ticket = new Ticket();
      Runnable work = i % 2 == 0 ? () -> punchAlone(ticket) : ticket::punch;
      Runnable task =
          () -> {
            work.run();
            done.countDown();
          };
      start.invoke(null, task);
    }
    done.await();
  }
}
