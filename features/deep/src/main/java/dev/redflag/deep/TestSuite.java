package dev.redflag.deep;

import dev.redflag.agent.options.Option;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tests that have had their ordinary run, and that a build tool or a command can run again. */
public interface TestSuite {
  /** Returns the directory of the ordinary run, with its options and its logs. */
  Path directory();

  /**
   * Runs the tests with the agent. Their failures and the tool's status do not matter, because the
   * JVMs leave their results in the directory.
   *
   * @param session the directory from which the JVMs read their options
   * @param millis when the test JVMs stop by themselves, counted from now
   * @param classes the test classes that have work; the agent skips the others
   */
  void repeat(Path session, long millis, Set<String> classes)
      throws IOException, InterruptedException;

  /**
   * Returns a command that runs one test.
   *
   * @param test the test as {@code Class#method}, or null for all
   * @param options the options to add; a flag has the value {@code true}
   */
  String commandFor(@Nullable String test, Map<Option, String> options);
}
