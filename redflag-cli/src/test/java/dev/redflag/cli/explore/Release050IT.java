package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reports, the schedule and the baseline that release 0.5.0 wrote still work. */
class Release050IT {
  private static final Path RELEASE = Path.of("src/test/resources/compat/0.5.0").toAbsolutePath();
  private static final List<String> FAILURES =
      List.of("bccbbdae5b597669", "fcc9c898cce8bf40", "b7a5d56faae414ee");

  @TempDir static Path classes;
  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    Path source =
        Files.copy(RELEASE.resolve("BellTest.java.txt"), classes.resolve("BellTest.java"));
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
    JsonObject released = json(RELEASE.resolve("run.json"));
    JsonObject read = json(directory.resolve("run.json"));
    assertThat(read.get("failures").toString()).contains("\"stallMillis\":400");
    assertThat(sharedByClass(read))
        .isEqualTo(sharedByClass(released))
        .containsEntry("Tower", false);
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
    copy("late.schedule", "late.schedule");
    Outcome outcome = user().test("--max-stall 1s --replay late.schedule", "BellTest");
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
    assertThat(user().run().failures())
        .singleElement()
        .matches(f -> FAILURES.contains(f.id()) && "BellTest#ringsSoon".equals(f.test()));
  }

  @Tag("full")
  @Test
  void theBaselineCoversWhatExplorationFindsToday() throws IOException {
    copy("known.txt", "known.txt");
    // With the mark, no ordinary run needs luck to be followed by exploration.
    Path marked = Files.createDirectory(directory.resolve("marked"));
    String source =
        Files.readString(RELEASE.resolve("BellTest.java.txt"))
            .replace("class BellTest", "@dev.redflag.junit.Explore class BellTest");
    List<Path> sources =
        List.of(
            Files.writeString(marked.resolve("BellTest.java"), source),
            Exploring.SOURCES.resolve("tests/RunTests.java"));
    Javac.compile(Jdk.running(), sources, marked, "-cp", Exploring.junit());
    new Exploring(Jdk.running(), directory, marked)
        .test("--max-stall 1s --schedules 200 --seed 1 --baseline known.txt", "BellTest");
    assertThat(user().run().failures())
        .allMatch(Failure::suppressed)
        .extracting(Failure::id)
        .containsExactlyInAnyOrderElementsOf(FAILURES);
    assertThat(user().run().findings()).isEmpty();
  }
}
