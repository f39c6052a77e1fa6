import java.util.concurrent.locks.*;

/** Waits on a condition without a loop. With an argument, it loops and is correct. */
public class AwaitOnce {
  static final Lock LOCK = new ReentrantLock();
  static final Condition FILLED = LOCK.newCondition();
  static String answer;

  public static void main(String[] args) throws Exception {
    new Thread(
            () -> {
              LOCK.lock();
              answer = "yes";
              FILLED.signalAll();
              LOCK.unlock();
            })
        .start();
    LOCK.lock();
    try {
      if (answer == null) FILLED.await();
      while (args.length > 0 && answer == null) FILLED.await();
      if (answer == null || Thread.interrupted())
        throw new AssertionError("woken without an answer");
    } finally {
      LOCK.unlock();
    }
  }
}
