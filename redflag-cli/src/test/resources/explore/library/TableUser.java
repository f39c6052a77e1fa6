import java.util.concurrent.atomic.AtomicBoolean;
import library.Library;

/** Two threads in turn use a table and a counter of the library, without synchronization. */
public final class TableUser {
  private static final Library.Table TABLE = new Library.Table();
  private static final Library.Silent COUNTER = new Library.Silent();

  private static void use() {
    TABLE.add("a");
    TABLE.add("b");
    COUNTER.run();
  }

  public static void main(String[] args) throws InterruptedException {
    AtomicBoolean isDone = new AtomicBoolean();
    Thread other =
        new Thread(
            () -> {
              use();
              isDone.setOpaque(true);
            });
    other.start();
    while (!isDone.getOpaque()) {
      Thread.yield();
    }
    use();
    other.join();
  }
}
