package ledger;

/** A library's class that is written for several threads, and has a racy flag of its own. */
public class Ledger implements Runnable {
  private boolean started;
  private int entries;

  @Override
  public void run() {
    started = true;
    synchronized (Ledger.class) {
      entries++;
    }
  }
}
