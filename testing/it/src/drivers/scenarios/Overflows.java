import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Two threads in turn write a field in the last frame that fits on their stacks. With an argument,
 * they write it again in each frame that the error leaves.
 */
public class Overflows {
  static boolean unwinds;
  static int last;

  static void dive() {
    try {
      dive();
    } catch (StackOverflowError e) {
      last = 1;
      if (unwinds) {
        throw e;
      }
    }
  }

  static void overflow() {
    try {
      dive();
    } catch (StackOverflowError expected) {
      // The thread is back at the bottom of its stack.
    }
  }

  public static void main(String[] args) throws InterruptedException {
    unwinds = args.length > 0;
    AtomicBoolean isDone = new AtomicBoolean();
    Thread other =
        new Thread(
            () -> {
              overflow();
              isDone.setOpaque(true);
            });
    other.start();
    while (!isDone.getOpaque()) {
      Thread.yield();
    }
    overflow();
    other.join();
  }
}
