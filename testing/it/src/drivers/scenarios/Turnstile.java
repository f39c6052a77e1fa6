import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Correct program. Two threads take turns, and wait with awaitUninterruptibly. */
public class Turnstile {
  final ReentrantLock lock = new ReentrantLock();
  final Condition changed = lock.newCondition();
  int turn;

  int pass(int me) {
    int[] waits = new int[1];
    lock.lock();
    try {
      while (turn != me) {
        waits[0]++;
        changed.awaitUninterruptibly();
      }
      turn = 1 - me;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    return waits[0];
  }

  public static void main(String[] args) throws Exception {
    Turnstile gate = new Turnstile();
    Thread other =
        new Thread(
            () -> {
              for (int i = 0; i < 200_000; i++) gate.pass(1);
            });
    other.start();
    for (int i = 0; i < 200_000; i++) gate.pass(0);
    other.join();
    System.out.println("done");
  }
}
