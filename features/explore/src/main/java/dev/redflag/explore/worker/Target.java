package dev.redflag.explore.worker;

import dev.redflag.agent.tests.TestId;
import dev.redflag.analysis.explore.TestPath;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A test that a worker JVM must reach, and the context that it has in the test JVM.
 *
 * @param earlier the tests that must run once before it
 * @param parameters the configuration of its framework
 * @param selected the ids of the tests and set-up methods of its class that may run, if its
 *     framework needs them
 * @param isRequested whether the test has an annotation that asks for its repetition
 */
public record Target(
    TestId test,
    List<TestPath> earlier,
    Map<String, String> parameters,
    Set<String> selected,
    boolean isRequested) {
  /** Returns the earlier tests, followed by the test itself. */
  public List<TestPath> paths() {
    return Stream.concat(earlier.stream(), Stream.of(test.path())).toList();
  }
}
