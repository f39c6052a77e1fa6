package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.finding.Advice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.scan.Candidate;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * A program that fails under exploration gets a fix, and passes once it follows that fix. {@code
 * -Dredflag.advice=REGEX} selects programs by name.
 */
@Tag("full")
class AdviceIT {
  private static final Pattern CASE =
      Pattern.compile("// Fix: (?:\\((scan|--\\w+)\\) )?(.*)\\s+public static class (\\w+)");

  @TempDir Path directory;

  @TestFactory
  Stream<DynamicTest> theAdviceRepairsTheBug() throws IOException {
    Path classes = directory.resolve("classes");
    Path repairs = Exploring.SOURCES.resolve("advice/Repairs.java");
    List<Path> sources = List.of(repairs, Exploring.SOURCES.resolve("context/RunTests.java"));
    Javac.compile(Jdk.running(), sources, classes, "-g", "-nowarn", "-cp", Exploring.junit());
    Exploring user = new Exploring(Jdk.running(), directory, classes);
    user.redflag("scan", "--json", "run.json", classes.toString());
    List<Candidate> candidates = user.run().openCandidates();
    String source = Files.readString(repairs);
    return CASE.matcher(source)
        .results()
        .filter(one -> one.group(3).matches(System.getProperty("redflag.advice", ".*")))
        .map(one -> dynamicTest(one.group(3), () -> check(user, one, candidates)));
  }

  private static void check(Exploring user, MatchResult one, List<Candidate> candidates)
      throws IOException {
    String type = "Repairs$" + one.group(3);
    Outcome outcome = user.test("--explore --schedules 200 --seed 1", type);
    Run run = user.run();

    assertThat(outcome.stdout())
        .as(outcome.stderr())
        .contains("RESULT before() FAILED", "RESULT after() SUCCESSFUL");
    assertThat(user.tests())
        .filteredOn(test -> test.test().endsWith("#after"))
        .singleElement()
        .extracting(ExploredTest::stopped)
        .isIn(ExploredTest.Stopped.SCHEDULES, ExploredTest.Stopped.NOTHING_NEW);
    if (outcome.stdout().contains("silenced()")) {
      assertThat(run.failures()).extracting(Failure::test).contains(type + "#silenced");
    }
    if (one.group(1) != null && one.group(1).startsWith("--")) {
      user.test(one.group(1), type); // This analysis does not run under exploration.
      run = user.run();
    }
    Stream<String> fixes =
        !"scan".equals(one.group(1))
            ? run.findings().stream().map(Advice::of)
            : candidates.stream().filter(c -> c.className().equals(type)).map(Candidate::fix);
    assertThat(fixes).anyMatch(fix -> fix.contains(one.group(2)), one.group(2));
  }
}
