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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that release 0.6.0 wrote for twins and for stale reads still work. */
class Release060IT {
  private static final Path FILES = Path.of("src/test/resources/compat/0.6.0");
  private static final List<String> RACES = List.of("a01a38fb1330bae9", "5511799a556236c2");
  private static final String FAILURE = "c4f0461a42447513";

  @TempDir static Path classes;
  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    List<Path> sources =
        List.of(
            Files.copy(FILES.resolve("LabelsTest.java.txt"), classes.resolve("LabelsTest.java")),
            Files.copy(FILES.resolve("Notice.java.txt"), classes.resolve("Notice.java")),
            Exploring.SOURCES.resolve("tests/RunTests.java"));
    Javac.compile(Jdk.running(), sources, classes, "-cp", Exploring.junit());
  }

  @BeforeEach
  void copy() throws IOException {
    for (String name :
        List.of("known.txt", "stale.json", "stale.schedule", "twins.json", "twins.session")) {
      Files.copy(FILES.resolve(name), directory.resolve(name));
    }
  }

  private Exploring user() {
    return new Exploring(Jdk.running(), directory, classes);
  }

  private String report(String name) throws IOException {
    Outcome outcome =
        user().redflag("report", name, "--json", "run.json", "--baseline", "known.txt");
    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    return Files.readString(directory.resolve("run.json")).replaceAll("\\s", "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"twins.json", "twins.session"})
  void aReportOfTwinsKeepsItsRoots(String name) throws IOException {
    assertThat(report(name)).contains("\"twinned\":1,", "\"sharedThrough\":[\"Labels.DEFAULT\"");
    assertThat(user().run().findings()).extracting(Finding::id).hasSameElementsAs(RACES);
  }

  @Test
  void aFailureStillNeedsItsStaleRead() throws IOException {
    report("stale.json");
    assertThat(user().run().failures())
        .singleElement()
        .matches(f -> f.id().equals(FAILURE) && f.needs().equals(List.of("stale-read")));
  }

  @Test
  void theScheduleReplaysItsStaleRead() throws IOException {
    Outcome outcome = user().explore("--replay stale.schedule", "Notice");

    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
    assertThat(outcome.stderr()).contains("Notice.text -> 0, a stale value");
    assertThat(user().run().failures()).extracting(Failure::id).containsExactly(FAILURE);
  }

  @Tag("full")
  @Test
  void theBaselineCoversWhatBothCommandsFindToday() throws IOException {
    Outcome twins = user().test("--twins --baseline known.txt", "LabelsTest");
    assertThat(twins.status()).as(twins.stderr()).isZero();
    assertThat(user().run().findings()).extracting(Finding::id).containsAll(RACES);

    Outcome stale = user().explore("--weak-memory --seed 1 --baseline known.txt", "Notice");
    assertThat(stale.status()).as(stale.stderr()).isZero();
    assertThat(user().run().failures()).extracting(Failure::id).containsExactly(FAILURE);
  }
}
