package dev.redflag.benchmarks.suites;

import static org.junit.platform.engine.discovery.ClassNameFilter.includeClassNamePatterns;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The main class of a measured test JVM. It runs tests and writes the outcome of each. */
@NullMarked
public final class SuiteMain {
  private SuiteMain() {}

  /**
   * Takes the directory of the test classes, a pattern for their names, and the file to write. Each
   * line of that file has a status, a space and a test's unique id.
   */
  public static void main(String[] args) throws IOException {
    List<String> outcomes = new ArrayList<>();
    TestExecutionListener listener =
        new TestExecutionListener() {
          @Override
          public synchronized void executionFinished(
              TestIdentifier test, TestExecutionResult result) {
            if (test.isTest() || result.getStatus() != TestExecutionResult.Status.SUCCESSFUL) {
              outcomes.add(result.getStatus() + " " + test.getUniqueId().replaceAll("\\R", " "));
            }
          }
        };
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClasspathRoots(Set.of(Path.of(args[0]))))
                .filters(includeClassNamePatterns(args[1]))
                .build(),
            listener);
    Files.write(Path.of(args[2]), outcomes);
    System.exit(0); // As a build tool does, because tests leave threads behind.
  }
}
