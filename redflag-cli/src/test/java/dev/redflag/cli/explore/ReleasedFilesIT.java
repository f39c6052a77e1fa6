package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The reports, the schedule and the baseline that a release wrote still work. */
@ParameterizedClass
@MethodSource("releases")
class ReleasedFilesIT {
  /** The sample of one release, and the ids of its results. */
  record Release(
      String version,
      String testClass,
      String options,
      String schedule,
      String replayedTest,
      List<String> failures,
      List<String> findings) {
    Path file(String name) {
      return Path.of("src/test/resources/compat", version, name).toAbsolutePath();
    }
  }

  private final Release release;
  @TempDir Path classes;
  @TempDir Path directory;

  ReleasedFilesIT(Release release) {
    this.release = release;
  }

  static List<Release> releases() {
    return List.of(
        new Release(
            "0.4.0",
            "TicketsTest",
            "",
            "stalls.schedule",
            "TicketsTest#sellsOnce[1]",
            List.of("3ff25d9df9c7c5ea", "5ddcac9db16bc3cd"),
            List.of("8dce2123ad30f80f")),
        new Release(
            "0.5.0",
            "BellTest",
            "--max-stall 1s ",
            "late.schedule",
            "BellTest#ringsSoon",
            List.of("bccbbdae5b597669", "fcc9c898cce8bf40", "b7a5d56faae414ee"),
            List.of()));
  }

  private Outcome runSample(String annotation, String options) throws IOException {
    String name = release.testClass;
    String source =
        Files.readString(release.file(name + ".java.txt"))
            .replace("class " + name, annotation + " class " + name);
    List<Path> sources =
        List.of(
            Files.writeString(classes.resolve(name + ".java"), source),
            Exploring.SOURCES.resolve("tests/RunTests.java"));
    Javac.compile(Jdk.running(), sources, classes, "-cp", Exploring.junit());
    return user().test(release.options + options, name);
  }

  private Exploring user() {
    return new Exploring(Jdk.running(), directory, classes);
  }

  private void copy(String name, String as) throws IOException {
    Files.copy(release.file(name), directory.resolve(as));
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
        .containsExactlyInAnyOrderElementsOf(release.failures);
    assertThat(user().run().findings())
        .allMatch(Finding::suppressed)
        .extracting(Finding::id)
        .isEqualTo(release.findings);
    if (release.version.equals("0.4.0")) {
      assertThat(user().tests()).hasSize(3);
    } else {
      JsonObject read = json(directory.resolve("run.json"));
      assertThat(read.get("failures").toString()).contains("\"stallMillis\":400");
      assertThat(sharedByClass(read))
          .isEqualTo(sharedByClass(json(release.file("run.json"))))
          .containsEntry("Tower", false);
    }
  }

  private static JsonObject json(Path file) throws IOException {
    return JsonParser.parseString(Files.readString(file)).getAsJsonObject();
  }

  private static Map<String, Boolean> sharedByClass(JsonObject run) {
    return run.getAsJsonObject("sharing").getAsJsonArray("classes").asList().stream()
        .map(JsonElement::getAsJsonObject)
        .collect(
            Collectors.toMap(
                c -> c.get("class").getAsString(), c -> c.get("shared").getAsBoolean()));
  }

  @Test
  void theScheduleReplaysItsFailure() throws IOException {
    copy(release.schedule, release.schedule);

    Outcome outcome = runSample("", "--replay " + release.schedule);

    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
    assertThat(user().run().failures())
        .singleElement()
        .matches(f -> release.failures.contains(f.id()) && release.replayedTest.equals(f.test()));
  }

  @Tag("full")
  @Test
  void theBaselineCoversWhatExplorationFindsToday() throws IOException {
    copy("known.txt", "known.txt");
    // With the mark, no ordinary run needs luck to be followed by exploration.
    runSample("@dev.redflag.junit.Explore", "--schedules 200 --seed 1 --baseline known.txt");

    assertThat(user().run().failures())
        .allMatch(Failure::suppressed)
        .extracting(Failure::id)
        .containsExactlyInAnyOrderElementsOf(release.failures);
    assertThat(user().run().findings()).allMatch(Finding::suppressed);
    assertThat(user().run().findings().isEmpty()).isEqualTo(release.findings.isEmpty());
  }
}
