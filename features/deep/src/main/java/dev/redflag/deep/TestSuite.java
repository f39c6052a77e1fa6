package dev.redflag.deep;

import dev.redflag.agent.options.Option;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The tests of one execution of a build's test runner, or of one command. */
public interface TestSuite {
  /**
   * The tests that a printed command runs.
   *
   * @param classes the outermost classes that a build tool may select by name; empty if the build
   *     must keep its own selection
   * @param options the options to add, which also select the tests inside those classes; a flag has
   *     the value {@code true}
   */
  record Selection(List<String> classes, Map<Option, String> options) {}

  /** Returns the directory from which the JVMs of the ordinary run read their options. */
  Path directory();

  /** Returns the file that gets the output of the repetitions, or null for the console. */
  default @Nullable Path log() {
    return directory().resolve("repetitions.log");
  }

  /** Names the place that has the output of the repetitions. */
  default String output() {
    return Objects.toString(log(), "the console");
  }

  /**
   * Returns true if something may be published after these tests, so that a race must fail them.
   */
  default boolean isGate() {
    return false;
  }

  /** Returns what to do if the tests need servers that had stopped, as a sentence. */
  default String adviceForServers() {
    return "If they need a server that the build stops, start it before the build, and keep it running.";
  }

  /** Returns a command that runs some tests, and that fails if it finds a bug or no test. */
  String commandFor(Selection selection);
}
