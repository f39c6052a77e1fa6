package programs;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Ends the JVM without any chance for a final report. */
final class Killed {
  private Killed() {}

  public static void main(String[] args) throws InterruptedException {
    now();
  }

  static void now() throws InterruptedException {
    try {
      new ProcessBuilder("sh", "-c", "kill -9 " + ProcessHandle.current().pid()).start().waitFor();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.currentThread().join();
  }
}
