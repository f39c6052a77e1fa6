package dev.redflag.testkit.jvm;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Runs third-party code in a Linux network namespace that has only a loopback device. */
@NullMarked
public final class LoopbackOnly {
  private static final String REQUIREMENT =
      "Third-party code runs in a network namespace, which needs Linux with unshare and ip: ";

  private static boolean checked;

  private LoopbackOnly() {}

  /**
   * Returns a command that creates a namespace, and then becomes the given command.
   *
   * @throws IllegalStateException if this machine cannot create a network namespace
   */
  public static List<String> wrap(List<String> command) {
    checkOnce();
    return inNamespace(command);
  }

  private static synchronized void checkOnce() {
    if (checked) {
      return;
    }
    Outcome outcome;
    try {
      outcome = ForkedJvm.execute(inNamespace(List.of("true")), null, Duration.ofMinutes(1));
    } catch (UncheckedIOException e) {
      throw new IllegalStateException(REQUIREMENT + e.getMessage(), e);
    }
    if (outcome.status() != 0) {
      throw new IllegalStateException(REQUIREMENT + outcome.stderr());
    }
    checked = true;
  }

  private static List<String> inNamespace(List<String> command) {
    boolean root = "root".equals(System.getProperty("user.name"));
    List<String> words = new ArrayList<>(List.of("unshare", root ? "-n" : "-rn", "sh", "-c"));
    words.add("PATH=$PATH:/usr/sbin:/sbin; ip link set lo up && exec \"$@\"");
    words.add("sh");
    words.addAll(command);
    return words;
  }
}
