/** An initializer needs a lock whose holder uses the class. With an argument, it is used before. */
public class InitializerAndLock {
  static final Object REGISTRY = new Object();

  static class Driver {
    static int instances;

    static {
      synchronized (REGISTRY) {
        instances = 0;
      }
    }

    static void use() {}
  }

  public static void main(String[] args) throws Exception {
    Thread other = new Thread(() -> Driver.use());
    other.start();
    if (args.length > 0) Driver.use();
    synchronized (REGISTRY) {
      Driver.use();
    }
    other.join();
  }
}
