import java.util.Date;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.*;

/**
 * Waits on a condition once, in the given form. With a second argument, it loops and is correct.
 */
public class AwaitOnce {
  static final long LIMIT = TimeUnit.MINUTES.toNanos(1);
  static final Lock LOCK = new ReentrantLock();
  static final Condition FILLED = LOCK.newCondition();
  static String answer;

  static boolean awaitInTime(String form) throws InterruptedException {
    if (form.equals("untimed")) {
      FILLED.await();
      return true;
    } else if (form.equals("nanos")) {
      long start = System.nanoTime();
      long left = FILLED.awaitNanos(LIMIT);
      long error = Math.abs(LIMIT - left - (System.nanoTime() - start));
      return left > 0 && error < TimeUnit.MILLISECONDS.toNanos(100);
    }
    return form.equals("until")
        ? FILLED.awaitUntil(new Date(System.currentTimeMillis() + 60_000))
        : FILLED.await(LIMIT, TimeUnit.NANOSECONDS);
  }

  public static void main(String[] args) throws Exception {
    new Thread(
            () -> {
              try {
                Thread.sleep(1_000);
              } catch (InterruptedException e) {
                throw new IllegalStateException(e);
              }
              LOCK.lock();
              answer = "yes";
              FILLED.signalAll();
              LOCK.unlock();
            })
        .start();
    LOCK.lock();
    try {
      for (boolean again = true; again && answer == null; again = args.length > 1) {
        if (!awaitInTime(args[0])) throw new AssertionError("the wait has expired");
      }
      if (answer == null || Thread.interrupted())
        throw new AssertionError("woken without an answer");
    } finally {
      LOCK.unlock();
    }
  }
}
