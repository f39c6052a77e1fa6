package dev.redflag.invisible;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Orders the threads of a test program. The agent neither instruments nor sees this package. */
@SuppressWarnings("ThreadPriorityCheck") // a spin loop yields, because there may be just one core
public final class Steps {
  private static volatile int reached;

  private Steps() {}

  /** Returns the number of steps so far. */
  public static int count() {
    return reached;
  }

  /** Counts a step. */
  public static synchronized void advance() {
    reached++;
  }

  /** Waits until there were that many steps. */
  public static void await(int count) {
    while (reached < count) {
      Thread.yield();
    }
  }

  /** Waits until a file contains a text. */
  public static void awaitText(String file, String text) throws IOException {
    while (!new String(Files.readAllBytes(Path.of(file)), StandardCharsets.ISO_8859_1)
        .contains(text)) {
      Thread.yield();
    }
  }

  /** Waits until there were that many steps, or a thread is held back. */
  public static void await(int count, Thread thread) {
    while (reached < count && thread.getState() != Thread.State.TIMED_WAITING) {
      Thread.yield();
    }
  }
}
