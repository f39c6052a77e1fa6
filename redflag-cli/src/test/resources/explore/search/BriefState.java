/**
 * A reader must fall between two reads just when a long-running writer shrinks the table, which it
 * does once.
 */
public class BriefState {
  private volatile int[] table = new int[1];
  private volatile int size = 1, work;

  private void busy() {
    for (int i = 0; i < 100; i++) work = i;
  }

  void churn() {
    busy();
    table = new int[2];
    size = 2;
    size = 1;
    busy();
    table = new int[1];
    busy();
  }

  int last() {
    int n = size;
    return table[n - 1];
  }

  public static void main(String[] args) throws Exception {
    BriefState it = new BriefState();
    both(it::churn, it::last);
  }

  private static void both(Runnable one, Runnable two) throws InterruptedException {
    Thread a = new Thread(one, "one"), b = new Thread(two, "two");
    a.start();
    b.start();
    a.join();
    b.join();
  }
}
