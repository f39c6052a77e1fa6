package programs;

import dev.redflag.invisible.Steps;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Deadlocks in four ways, with virtual threads where the JDK has them. It ends only when the
 * session file that its argument names has all four, so they must be reported while it hangs.
 */
public final class Deadlocked {
  private Deadlocked() {}

  static final class Account {
    synchronized void viaMethods(Account other, int step) {
      meet(step);
      other.deposit();
    }

    synchronized void deposit() {}
  }

  private static void meet(int step) {
    Steps.advance();
    Steps.await(step);
  }

  static void viaBlocks(Object first, Object second) {
    synchronized (first) {
      meet(4);
      synchronized (second) {
        Thread.onSpinWait();
      }
    }
  }

  static void viaLocks(Lock first, Lock second) {
    first.lock();
    meet(6);
    second.lock();
  }

  static void viaUpgrade(ReentrantReadWriteLock lock) {
    lock.readLock().lock();
    lock.writeLock().lock();
  }

  private static void start(Runnable task) throws ReflectiveOperationException {
    if (Runtime.version().feature()
        >= 24) { // before, a virtual thread at a monitor keeps its carrier
      Thread.class.getMethod("startVirtualThread", Runnable.class).invoke(null, task);
    } else {
      Thread thread = new Thread(task);
      thread.setDaemon(true);
      thread.start();
    }
  }

  public static void main(String[] args) throws Exception {
    Account[] accounts = {new Account(), new Account()};
    start(() -> accounts[0].viaMethods(accounts[1], 2));
    start(() -> accounts[1].viaMethods(accounts[0], 2));
    Steps.await(2);
    Object[] monitors = {new Object(), new Object()};
    start(() -> viaBlocks(monitors[0], monitors[1]));
    start(() -> viaBlocks(monitors[1], monitors[0]));
    Steps.await(4);
    Lock[] locks = {new ReentrantLock(), new ReentrantLock()};
    start(() -> viaLocks(locks[0], locks[1]));
    start(() -> viaLocks(locks[1], locks[0]));
    start(() -> viaUpgrade(new ReentrantReadWriteLock()));
    for (String method : List.of("viaMethods", "viaBlocks", "viaLocks", "viaUpgrade")) {
      Steps.awaitText(args[0], method);
    }
  }
}
