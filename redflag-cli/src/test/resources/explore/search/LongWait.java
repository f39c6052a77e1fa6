import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Only its timeout ends a wait of hours. With an argument, the program means to sleep that long.
 */
public class LongWait {
  public static void main(String[] args) throws InterruptedException {
    CountDownLatch answered = new CountDownLatch(1);
    Thread other = new Thread(() -> answer(answered, args.length > 0));
    other.start();
    answered.await(8, TimeUnit.HOURS);
    other.join();
  }

  private static void answer(CountDownLatch answered, boolean late) {
    try {
      if (late) {
        TimeUnit.HOURS.sleep(2);
        answered.countDown();
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
