package programs;

import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.List;

/**
 * Races that occur only while the main thread is paused. Both programs run until the agent halts
 * them.
 */
public final class SampledLater {

  static final class Shop {
    private final List<String> orders = new ArrayList<>();
    int count;

    List<String> orders() {
      return orders;
    }

    String describe() {
      return String.valueOf(orders);
    }

    void fail() {
      Iterator<String> all = orders.iterator();
      orders.clear();
      try {
        all.next();
      } catch (ConcurrentModificationException e) {
        System.out.println("failed");
      }
    }
  }

  static final class Clerk {
    private Clerk() {}

    static void order(Shop shop) {
      shop.orders().add("tea");
    }
  }

  private static volatile Object seen = "";

  private SampledLater() {}

  private static void whilePaused(Runnable write) {
    Thread main = Thread.currentThread();
    Thread writer =
        new Thread(
            () -> {
              while (seen != null) {
                if (main.getState() == Thread.State.TIMED_WAITING) {
                  write.run();
                }
              }
            });
    writer.setDaemon(true);
    writer.start();
  }

  /** The argument is {@code cold} or {@code failing}. */
  public static void main(String[] args) throws InterruptedException {
    Shop shop = new Shop();
    if (args[0].equals("cold")) {
      whilePaused(() -> shop.count = 0);
      for (int round = 0; round < 900; round++) {
        Thread earlier = new Thread(() -> shop.count = 0);
        earlier.start();
        earlier.join();
        seen = shop.count;
      }
      return;
    }
    // All hooks retire here, and no near miss follows. Only the exception can cause a pause.
    for (int i = 0; i < 5_000; i++) {
      Clerk.order(new Shop());
      seen = shop.describe();
    }
    shop.fail();
    whilePaused(() -> Clerk.order(shop));
    while (seen != null) {
      seen = shop.describe();
    }
  }
}
