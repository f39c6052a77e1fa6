/** A synchronized method joins the class's own thread, which needs the same monitor. */
public class JoinUnderLock {
  private int swept;
  private final Thread sweeper =
      new Thread(
          () -> {
            synchronized (this) {
              swept++;
            }
          });

  public void begin() {
    sweeper.start();
  }

  public synchronized void finish() throws InterruptedException {
    sweeper.join();
  }

  public static void main(String[] args) throws Exception {
    JoinUnderLock it = new JoinUnderLock();
    it.begin();
    Thread.sleep(50);
    it.finish();
  }
}
