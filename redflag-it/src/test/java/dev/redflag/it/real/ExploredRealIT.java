package dev.redflag.it.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.report.json.JsonInput;
import dev.redflag.report.text.FailureText;
import dev.redflag.testkit.jvm.Jdk;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Explores the test suites and programs in {@code src/real/explored.txt}. Every failure needs a
 * verdict in {@code failures.tsv}, and in a suite whose name ends with "-bugs" every test must
 * fail. {@code -Dredflag.real=a,b} selects suites.
 */
@Tag("real")
class ExploredRealIT {
  private static final Path TABLES = Path.of("src/real");
  private static final String ORDINARY_FAILURE = "its ordinary run did not pass";

  private final Judgements judgements = Judgements.read(TABLES.resolve("failures.tsv"));

  @TestFactory
  Stream<DynamicTest> suites() {
    return Subject.wanted(TABLES.resolve("explored.txt")).stream()
        .map(subject -> dynamicTest(subject.name(), () -> check(subject)));
  }

  private void check(Subject subject) throws IOException {
    Jdk jdk = Jdk.running();
    List<String> options = new ArrayList<>(List.of("explore", "quiet", "fail-on=project"));
    boolean program = !subject.isSuite() && !subject.sources().isEmpty();
    if (program) {
      options.add("exploreMain");
    }
    if (subject.classes().isEmpty()) {
      options.add("project-code=" + jarsOfLibrary(subject));
    }
    RealRun.watched(subject, jdk, "explored", options.toArray(new String[0]));
    Exploration result =
        JsonInput.read(RealRun.left(subject, jdk, "explored", "findings.json")).exploration();
    System.out.println(
        subject.name()
            + ": "
            + FailureText.ofTests(result.tests())
            + " "
            + FailureText.summary(result));

    assertThat(result.schedules()).isPositive();
    assertThat(testsThatFail(subject, result))
        .as("tests without a verdict")
        .allMatch(test -> judgements.accepts(subject.name(), test));
    if (subject.name().endsWith("-bugs")) {
      assertThat(testsThatFail(subject, result))
          .isNotEmpty()
          .containsAll(result.tests().stream().map(ExploredTest::test).toList());
    } else {
      assertThat(100 * result.uncontrolled())
          .as("uncontrolled schedules")
          .isLessThanOrEqualTo(2 * result.schedules());
    }
  }

  /** A test with a known bug may also fail in its ordinary run. Any other must pass there. */
  private static List<String> testsThatFail(Subject subject, Exploration result) {
    return Stream.concat(
            result.openFailures().stream().map(f -> f.test() == null ? subject.main() : f.test()),
            result.tests().stream()
                .filter(test -> ORDINARY_FAILURE.equals(test.reason()))
                .map(ExploredTest::test))
        .toList();
  }

  /** Returns the jars of the first artifact of a suite, which are the library and its tests. */
  private static String jarsOfLibrary(Subject subject) {
    String[] first = subject.jars().get(0).split(":", -1);
    return RealRun.classPath(subject).stream()
        .filter(jar -> jar.getFileName().toString().startsWith(first[1] + "-" + first[2]))
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
  }
}
