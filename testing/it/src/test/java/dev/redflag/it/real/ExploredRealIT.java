package dev.redflag.it.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.json.JsonInput;
import dev.redflag.report.text.FailureText;
import dev.redflag.testkit.jvm.Jdk;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Explores the test suites and programs in {@code src/real/explored.txt}. Every failure needs a
 * verdict in {@code failures.tsv}, and in a suite whose name ends with "-bugs" exploration must
 * make every test fail. {@code -Dredflag.real=a,b} selects suites.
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
    Exploration result = explore(subject);
    if (!subject.name().endsWith("-bugs")) {
      assertThat(100 * result.uncontrolled())
          .as("uncontrolled schedules")
          .isLessThanOrEqualTo(2 * result.schedules());
      return;
    }
    Set<String> missed = new TreeSet<>(result.tests().stream().map(ExploredTest::test).toList());
    assertThat(missed).isNotEmpty();
    missed.removeAll(failedSchedules(subject, result));

    assertThat(missed).as("tests in which exploration found no failure").isEmpty();
  }

  private Exploration explore(Subject subject) throws IOException {
    Jdk jdk = Jdk.running();
    List<String> options = new ArrayList<>(List.of("explore", "quiet", "fail-on=project"));
    boolean program = !subject.isSuite() && !subject.sources().isEmpty();
    options.add(program ? "exploreMain" : "repetition");
    if (subject.classes().isEmpty()) {
      options.add("project-code=" + jarsOfLibrary(subject));
    }
    RealRun.watched(subject, jdk, "explored", options.toArray(new String[0]));
    Run run = JsonInput.read(RealRun.left(subject, jdk, "explored", "findings.json"));
    Exploration result = run.exploration();
    System.out.println(
        subject.name()
            + ": "
            + FailureText.ofTests(result.tests())
            + " "
            + FailureText.summary(result));

    assertThat(result.schedules()).isPositive();
    assertThat(
            Stream.concat(
                failedSchedules(subject, result).stream(), failedOrdinaryRuns(run).stream()))
        .as("tests without a verdict")
        .allMatch(test -> judgements.accepts(subject.name(), test));
    return result;
  }

  private static List<String> failedSchedules(Subject subject, Exploration result) {
    return result.openFailures().stream()
        .map(f -> f.test() == null ? subject.main() : f.test())
        .toList();
  }

  private static List<String> failedOrdinaryRuns(Run run) {
    return Stream.concat(
            run.exploration().tests().stream()
                .filter(test -> ORDINARY_FAILURE.equals(String.valueOf(test.reason())))
                .map(ExploredTest::test),
            run.notices().stream()
                .map(notice -> notice.text().split(" failed in its ordinary run", 2))
                .filter(parts -> parts.length == 2)
                .map(parts -> parts[0]))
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
