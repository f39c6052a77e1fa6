package programs;

import dev.redflag.invisible.Steps;

/**
 * A race, a lock inversion and a handover under a lock. The second thread of each waits until the
 * first has finished or is held back, so that only steering brings them together.
 */
public final class Forceable {
  private static final Object FIRST = new Object();
  private static final Object SECOND = new Object();
  private static int limit;
  private static int handedOver;
  private static boolean ready;

  private Forceable() {}

  private static Thread lead(Runnable task) {
    int start = Steps.count();
    Thread thread =
        new Thread(
            () -> {
              task.run();
              Steps.advance();
              Steps.await(start + 2);
            },
            "leader");
    thread.start();
    Steps.await(start + 1, thread);
    return thread;
  }

  private static void finish(Thread leader) {
    Steps.advance();
    InTurn.join(leader);
  }

  private static boolean getAndSet(boolean value) {
    synchronized (FIRST) {
      boolean before = ready;
      ready = value;
      return before;
    }
  }

  private static void nest(Object outer, Object inner) {
    synchronized (outer) {
      synchronized (inner) {
        Thread.onSpinWait();
      }
    }
  }

  public static void main(String[] args) {
    Thread writer =
        lead(
            () -> {
              limit = 20;
              getAndSet(false);
            });
    getAndSet(false);
    int seen = limit;
    finish(writer);

    Thread producer =
        lead(
            () -> {
              handedOver = 1;
              getAndSet(true);
            });
    if (getAndSet(false)) {
      System.out.println(handedOver);
    }
    finish(producer);

    Thread locker = lead(() -> nest(FIRST, SECOND));
    nest(SECOND, FIRST);
    finish(locker);
    if (seen != 20) {
      throw new IllegalStateException("stale limit");
    }
  }
}
