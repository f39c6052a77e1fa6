// parkNanos stands for slow work, and waits for no condition. The bug is a check-then-act, which
// needs no early return. "fixed" takes the item atomically.
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

public class PauseBlamed {
  static final AtomicInteger stock = new AtomicInteger(1);

  static void order(long millis, boolean fixed) {
    LockSupport.parkNanos(millis * 1_000_000);
    if (fixed) stock.compareAndSet(1, 0);
    else if (stock.get() > 0) stock.decrementAndGet();
  }

  public static void main(String[] args) throws Exception {
    Thread other = new Thread(() -> order(2, args.length > 0));
    other.start();
    order(4, args.length > 0);
    other.join();
    assert stock.get() == 0;
  }
}
