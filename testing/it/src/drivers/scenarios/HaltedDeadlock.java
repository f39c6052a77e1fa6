import java.util.concurrent.CountDownLatch;

/** Halts with status 0, after two daemon threads have deadlocked if there is an argument. */
public class HaltedDeadlock {
  static final CountDownLatch HOLDING = new CountDownLatch(2);

  static Thread lock(Object first, Object second) {
    Thread thread =
        new Thread(
            () -> {
              synchronized (first) {
                HOLDING.countDown();
                while (HOLDING.getCount() > 0) {
                  Thread.yield();
                }
                synchronized (second) {
                  System.out.println("locked both");
                }
              }
            });
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  public static void main(String[] args) throws Exception {
    if (args.length > 0) {
      Object one = new Object();
      Object other = new Object();
      lock(one, other);
      lock(other, one);
      var threads = java.lang.management.ManagementFactory.getThreadMXBean();
      while (threads.findDeadlockedThreads() == null) {
        Thread.yield();
      }
    }
    Runtime.getRuntime().halt(0);
  }
}
