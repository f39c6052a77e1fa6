import java.util.concurrent.Phaser;

/** Lets a test do something only as a twin, because its ordinary run must pass. */
public class Twin {
  public static volatile boolean hasRun;

  public static boolean isCurrent() {
    boolean isTwin = Thread.currentThread().getName().startsWith("twin ");
    if (isTwin) {
      hasRun = true;
    }
    return isTwin;
  }

  /** Returns the name of the current twin, or a default in the ordinary run. */
  public static String nameOr(String ordinary) {
    return isCurrent() ? Thread.currentThread().getName() : ordinary;
  }

  /** Returns what waits for the other twin. */
  public static Runnable meeting(Phaser both) {
    return Thread.currentThread().getName().startsWith("twin ")
        ? both::arriveAndAwaitAdvance
        : () -> {};
  }
}
