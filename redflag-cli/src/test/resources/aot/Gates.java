import java.util.concurrent.Phaser;
import java.util.concurrent.locks.LockSupport;

/** Two threads count: a few times under a lock, or without one until the JVM is halted. */
public class Gates {
  final Phaser start = new Phaser(2);
  int visits;

  void pass(boolean racy) {
    // The sampler watches a site for a limited number of accesses, which both threads must share.
    start.arriveAndAwaitAdvance();
    while (racy) {
      visits++;
      LockSupport.parkNanos(100_000);
    }
    for (int i = 0; i < 100; i++) {
      synchronized (this) {
        visits++;
      }
    }
  }

  public static void main(String[] args) throws InterruptedException {
    Gates gates = new Gates();
    boolean racy = args[0].equals("racy");
    Thread other = new Thread(() -> gates.pass(racy));
    other.start();
    gates.pass(racy);
    other.join();
  }
}
