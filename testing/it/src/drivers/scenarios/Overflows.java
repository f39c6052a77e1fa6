import java.util.concurrent.atomic.AtomicBoolean;

/** After a stack overflow, each of the last frames races on another object as it ends. */
public class Overflows {
  static final Overflows[] CELLS = new Overflows[2_000];
  static int used;
  int value;

  void write() {
    value = 1;
  }

  static void dive() {
    try {
      dive();
    } catch (StackOverflowError e) {
      if (used < CELLS.length) {
        CELLS[used++].write();
        throw e;
      }
    }
  }

  public static void main(String[] args) throws InterruptedException {
    for (int i = 0; i < CELLS.length; i++) {
      CELLS[i] = new Overflows();
    }
    AtomicBoolean isDone = new AtomicBoolean();
    Thread other =
        new Thread(
            () -> {
              for (Overflows cell : CELLS) {
                cell.write();
              }
              isDone.setOpaque(true);
            });
    other.start();
    while (!isDone.getOpaque()) {
      Thread.yield();
    }
    dive();
    other.join();
  }
}
