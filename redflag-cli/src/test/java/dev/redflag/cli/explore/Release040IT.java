package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reports, the schedule and the baseline that release 0.4.0 wrote still work. */
class Release040IT {
  private static final Path RELEASE = Path.of("src/test/resources/compat/0.4.0").toAbsolutePath();
  private static final List<String> FAILURES = List.of("3ff25d9df9c7c5ea", "5ddcac9db16bc3cd");

  @TempDir static Path classes;
  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    Path source =
        Files.copy(RELEASE.resolve("TicketsTest.java.txt"), classes.resolve("TicketsTest.java"));
    Path launcher = Exploring.SOURCES.resolve("tests/RunTests.java");
    Javac.compile(Jdk.running(), List.of(source, launcher), classes, "-cp", Exploring.junit());
  }

  private Exploring user() {
    return new Exploring(Jdk.running(), directory, classes);
  }

  private void copy(String name, String as) throws IOException {
    Files.copy(RELEASE.resolve(name), directory.resolve(as));
  }

  @ParameterizedTest
  @ValueSource(strings = {"run.json", "run.session"})
  void aReportKeepsItsResultsAndTheBaselineCoversThem(String name) throws IOException {
    copy(name, "old-" + name);
    copy("known.txt", "known.txt");
    Outcome outcome =
        user().redflag("report", "old-" + name, "--json", "run.json", "--baseline", "known.txt");
    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    assertThat(user().run().failures())
        .allMatch(Failure::suppressed)
        .extracting(Failure::id)
        .containsExactlyInAnyOrderElementsOf(FAILURES);
    assertThat(user().run().findings())
        .allMatch(Finding::suppressed)
        .extracting(Finding::id)
        .containsExactly("8dce2123ad30f80f");
    assertThat(user().tests()).hasSize(3);
  }

  @Test
  void theScheduleReplaysItsFailure() throws IOException {
    copy("stalls.schedule", "stalls.schedule");
    Outcome outcome = user().test("--replay stalls.schedule", "TicketsTest");
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
    assertThat(user().run().failures())
        .singleElement()
        .matches(f -> FAILURES.contains(f.id()) && "TicketsTest#sellsOnce[1]".equals(f.test()));
  }

  @Tag("full")
  @Test
  void theBaselineCoversWhatExplorationFindsToday() throws IOException {
    copy("known.txt", "known.txt");
    // With the mark, no ordinary run needs luck to be followed by exploration.
    Path marked = Files.createDirectory(directory.resolve("marked"));
    String source =
        Files.readString(RELEASE.resolve("TicketsTest.java.txt"))
            .replace("class TicketsTest", "@dev.redflag.junit.Explore class TicketsTest");
    List<Path> sources =
        List.of(
            Files.writeString(marked.resolve("TicketsTest.java"), source),
            Exploring.SOURCES.resolve("tests/RunTests.java"));
    Javac.compile(Jdk.running(), sources, marked, "-cp", Exploring.junit());
    new Exploring(Jdk.running(), directory, marked)
        .test("--schedules 200 --seed 1 --baseline known.txt", "TicketsTest");
    assertThat(user().run().failures())
        .allMatch(Failure::suppressed)
        .extracting(Failure::id)
        .containsExactlyInAnyOrderElementsOf(FAILURES);
    assertThat(user().run().findings()).isNotEmpty().allMatch(Finding::suppressed);
  }
}
