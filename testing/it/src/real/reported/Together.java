/** Runs two actions at the same time, and waits for both. */
final class Together {
  private Together() {}

  static void run(Runnable first, Runnable second) throws InterruptedException {
    Thread other = new Thread(second, "other");
    other.start();
    first.run();
    other.join();
  }
}
