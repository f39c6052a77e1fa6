/** A correct program that fails in any class loader but that of the class path. */
public class OwnLoader {
  public static void main(String[] args) throws InterruptedException {
    Thread other = new Thread(() -> {});
    other.start();
    other.join();
    if (!OwnLoader.class.getClassLoader().getClass().getName().endsWith("AppClassLoader")) {
      throw new AssertionError("another class loader");
    }
  }
}
