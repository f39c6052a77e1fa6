import library.Library;

/** Uses an object of each of the library's classes from two threads. */
public final class Caller {
  private static final Library.Declared DECLARED = new Library.Declared();
  private static final Library.Silent SILENT = new Library.Silent();
  private static final Library.Service SERVICE = new Library.Service();

  private static void useDeclared() {
    DECLARED.run();
  }

  private static void useSilent() {
    SILENT.run();
  }

  private static void useService() {
    SERVICE.run();
  }

  public static void main(String[] args) throws InterruptedException {
    Runnable calls =
        () -> {
          useDeclared();
          useSilent();
          useService();
        };
    Thread first = new Thread(calls);
    Thread second = new Thread(calls);
    first.start();
    second.start();
    first.join();
    second.join();
  }
}
