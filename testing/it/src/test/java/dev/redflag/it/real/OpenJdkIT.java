package dev.redflag.it.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * OpenJDK's tests state the JDK's contracts. Each one that passes without Redflag must also pass
 * under the detector and under exploration, unless {@code openjdk-differences.tsv} says why it need
 * not. {@code -Dredflag.openjdk=a,b} selects the tests whose names start with these words, and
 * {@code slice} those in {@code openjdk-slice.txt}.
 */
@Tag("openjdk")
class OpenJdkIT {
  private static final Path TABLES = Path.of("src/real");
  private static final Path DIRECTORY = Path.of("target/openjdk").toAbsolutePath();
  private static final int LEAST_TESTS = 500;

  private final OpenJdkRuns runs = new OpenJdkRuns(DIRECTORY, ForkedJvm.agentJar());
  private int passed;

  @TestFactory
  List<DynamicTest> tests() throws IOException, InterruptedException {
    assertThat(Jdk.running().feature()).as("the JDK that runs these tests").isEqualTo(17);
    Path root = OpenJdkSources.fetch(DIRECTORY.resolve("sources"));
    OpenJdkDifferences listed = OpenJdkDifferences.parse(linesOf("openjdk-differences.tsv"));
    String selection = System.getProperty("redflag.openjdk", "");
    List<String> prefixes =
        selection.equals("slice")
            ? linesOf("openjdk-slice.txt")
            : List.of(selection.split(",", -1));
    List<DynamicTest> tests = new ArrayList<>();
    for (String directory : linesOf("openjdk.txt")) {
      for (JtregTest test : JtregTest.in(root, directory)) {
        if (prefixes.stream().anyMatch(test.name()::startsWith)) {
          tests.add(dynamicTest(test.name(), () -> compare(test, listed)));
        }
      }
    }
    // Some tests may be too slow for a busy machine, but most of a slice must run.
    int least = selection.isEmpty() ? LEAST_TESTS : (prefixes.size() + 1) / 2;
    tests.add(dynamicTest("enough", () -> assertThat(passed).isGreaterThanOrEqualTo(least)));
    return tests;
  }

  static List<String> linesOf(String table) throws IOException {
    return Files.readAllLines(TABLES.resolve(table)).stream()
        .filter(line -> !line.startsWith("#") && !line.isBlank())
        .toList();
  }

  private void compare(JtregTest test, OpenJdkDifferences listed)
      throws IOException, InterruptedException {
    Optional<String> plain = runs.runPlainly(test);
    assumeTrue(plain.isEmpty(), () -> "without Redflag, " + plain.orElse(""));
    String logs = test.name() + " under %s; its logs are in " + DIRECTORY.resolve("runs");
    boolean detected = !listed.covers(test.name(), OpenJdkDifferences.RUN);
    if (detected) {
      assertThat(runs.runDetected(test)).as(logs, "run").isEmpty();
      String other = System.getProperty("redflag.openjdk.other");
      if (other != null) {
        assertThat(runs.runDetectedOn(Path.of(other), test)).as(logs, "run on " + other).isEmpty();
      }
    }
    assumeTrue(
        detected && !listed.covers(test.name(), OpenJdkDifferences.EXPLORE),
        "its difference is listed");
    assertThat(runs.runExplored(test)).as(logs, "explore").isEmpty();
    passed++;
  }
}
