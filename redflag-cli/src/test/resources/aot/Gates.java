/** Two threads count: a few times under a lock, or without one until the JVM is halted. */
public class Gates {
  int visits;

  void pass(boolean racy) {
    while (racy) {
      visits++;
    }
    for (int i = 0; i < 100; i++) {
      synchronized (this) {
        visits++;
      }
    }
  }

  public static void main(String[] args) throws InterruptedException {
    Gates gates = new Gates();
    boolean racy = args[0].equals("racy");
    Thread other = new Thread(() -> gates.pass(racy));
    other.start();
    gates.pass(racy);
    other.join();
  }
}
