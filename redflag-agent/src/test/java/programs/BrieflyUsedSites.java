package programs;

/** Runs a read 200 times in a second thread, on its "own" data or on "foreign" data. */
public final class BrieflyUsedSites {
  private int value;

  private static BrieflyUsedSites create() {
    BrieflyUsedSites created = new BrieflyUsedSites();
    created.value = 1;
    return created;
  }

  private void read() {
    for (int i = 0; i < 200; i++) {
      if (value != 1) {
        throw new AssertionError();
      }
    }
  }

  private static void inThread(Runnable action) throws InterruptedException {
    Thread thread = new Thread(action);
    thread.start();
    thread.join();
  }

  public static void main(String[] args) throws InterruptedException {
    inThread(BrieflyUsedSites::create); // Nothing is recorded before a thread has started.
    BrieflyUsedSites foreign = create();
    inThread(args[0].equals("own") ? () -> create().read() : foreign::read);
  }
}
