package dev.redflag.report.session;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The mark of a JVM that a build started to run tests. If such a JVM does not end normally, the run
 * is incomplete. A JVM that a test starts gets another mark, because the test may kill it on
 * purpose.
 */
@NullMarked
public final class TestJvmMark {
  private static final String PREFIX = "tests-";
  private static final String PREFIX_OF_CHILD = "child-";

  /** Parts of the commands of test runners, which can be killed before their first test. */
  private static final List<String> RUNNERS =
      List.of("surefire", "Gradle Test Executor", "org.scalatest.tools.Runner");

  private TestJvmMark() {}

  /**
   * Marks this JVM, unless it descends from a marked one.
   *
   * @return whether it is marked
   */
  public static boolean leave(Path directory) throws IOException {
    if (descendsFromTests(directory)) {
      return false;
    }
    Files.write(directory.resolve(PREFIX + ProcessHandle.current().pid()), new byte[0]);
    return true;
  }

  private static boolean descendsFromTests(Path directory) {
    ProcessHandle self = ProcessHandle.current();
    for (Optional<ProcessHandle> at = self.parent(); at.isPresent(); at = at.get().parent()) {
      if (exists(directory, Long.toString(at.get().pid()))) {
        return true;
      }
    }
    return false;
  }

  /** Marks this JVM if a test has started it, or if its command is that of a test runner. */
  static void leaveAtStart(Path directory, String command) throws IOException {
    if (descendsFromTests(directory)) {
      Files.write(directory.resolve(PREFIX_OF_CHILD + ProcessHandle.current().pid()), new byte[0]);
      return;
    }
    for (String runner : RUNNERS) {
      if (command.contains(runner)) {
        leave(directory);
        return;
      }
    }
  }

  static boolean isOfChild(Path directory, String pid) {
    return Files.exists(directory.resolve(PREFIX_OF_CHILD + pid));
  }

  static boolean exists(Path directory, String pid) {
    return Files.exists(directory.resolve(PREFIX + pid));
  }
}
