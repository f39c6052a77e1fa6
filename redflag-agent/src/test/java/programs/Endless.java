package programs;

/** Two threads race in a loop that never returns. */
public final class Endless {
  static int count;

  private Endless() {}

  public static void main(String[] args) {
    Runnable loop =
        () -> {
          while (!Thread.currentThread().isInterrupted()) {
            count++;
          }
        };
    new Thread(loop).start();
    loop.run();
  }
}
