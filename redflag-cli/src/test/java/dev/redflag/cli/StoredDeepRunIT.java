package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.run.Run;
import dev.redflag.cli.explore.Exploring;
import dev.redflag.report.json.JsonInput;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each release from 0.9.0 on stores the report and the baseline of a deep run of the same sample.
 * This class checks those of all releases, and writes those of a new one for {@code .ci/release}.
 */
class StoredDeepRunIT {
  private static final Path FILES = Path.of("src/test/resources/compat").toAbsolutePath();
  private static final Path NAMES = FILES.resolve("names");
  private static final String REPORT = "deep.json";

  @TempDir Path directory;

  static List<String> releases() throws IOException {
    try (Stream<Path> all = Files.list(FILES)) {
      return all.filter(release -> Files.exists(release.resolve(REPORT)))
          .map(release -> release.getFileName().toString())
          .sorted()
          .toList();
    }
  }

  private void redflag(int status, String... arguments) {
    Outcome outcome = new Exploring(Jdk.running(), directory, directory).redflag(arguments);
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(status);
  }

  private static Set<String> keysOf(Path json) throws IOException {
    return Surface.keys(JsonParser.parseString(Files.readString(json)));
  }

  private static List<String> idsOf(Path json) throws IOException {
    return JsonInput.read(json).results().stream()
        .filter(result -> !result.isInDependency())
        .map(Result::id)
        .toList();
  }

  private static Map<String, Set<String>> surface() throws ClassNotFoundException {
    return Map.of(
        "commands.txt",
        Surface.commands(),
        "agent-options.txt",
        Surface.agentOptions(),
        "api.txt",
        Surface.api());
  }

  /** Runs the sample, and returns the JSON report. */
  private Path deep(int status, String... options) throws IOException {
    String classPath = FrameworkJars.of("junit6", "h2");
    for (String name : List.of("Desk", "DeskTest")) {
      Path source =
          Files.copy(
              FILES.resolve("0.9.0/" + name + ".java.txt"), directory.resolve(name + ".java"));
      Path output = Files.createDirectory(directory.resolve(name));
      Javac.compile(Jdk.running(), List.of(source), output, "-g", "-cp", classPath);
      classPath += File.pathSeparator + output;
    }
    List<String> command = new ArrayList<>(List.of("deep", "--test-code", "DeskTest"));
    command.addAll(List.of(options));
    command.addAll(List.of("--", Jdk.running().java().toString(), "-cp", classPath));
    command.addAll(
        List.of("org.junit.platform.console.ConsoleLauncher", "execute", "-c", "DeskTest"));
    redflag(status, command.toArray(new String[0]));
    return directory.resolve("redflag-report/redflag.json");
  }

  @ParameterizedTest
  @MethodSource("releases")
  void theReportOpensWhole(String version) throws Exception {
    Path release = FILES.resolve(version);
    Path read = directory.resolve("out.json");
    redflag(
        0,
        "report",
        "--json",
        read.toString(),
        "--baseline",
        release.resolve("known.txt").toString(),
        release.resolve(REPORT).toString());
    Run run = JsonInput.read(read);
    assertThat(run.results()).allMatch(Result::suppressed);
    assertThat(run.rowRaces()).extracting(Result::id).containsExactly("a092c5d887c1fe74");
    assertThat(idsOf(read))
        .contains("96ad0ed68783734c")
        .containsExactlyInAnyOrderElementsOf(idsOf(release.resolve(REPORT)));
    assertThat(keysOf(release.resolve(REPORT))).isSubsetOf(keysOf(read));
  }

  @Test
  void theNamesOfTheLastReleaseStillExist() throws Exception {
    for (Map.Entry<String, Set<String>> names : surface().entrySet()) {
      assertThat(Files.readAllLines(NAMES.resolve(names.getKey())))
          .isNotEmpty()
          .isSubsetOf(names.getValue());
    }
  }

  @Tag("full")
  @ParameterizedTest
  @MethodSource("releases")
  void aNewRunGivesTheSameIdsAndPassesUnderTheBaseline(String version) throws IOException {
    Path release = FILES.resolve(version);
    assertThat(idsOf(deep(0, "--baseline", release.resolve("known.txt").toString())))
        .containsAll(idsOf(release.resolve(REPORT)));
  }

  @Test
  @EnabledIfSystemProperty(named = "redflag.release", matches = ".+")
  void storesTheFilesOfANewRelease() throws Exception {
    String version = System.getProperty("redflag.release");
    Path report = deep(66);
    assertThat(JsonInput.read(report).tool().version()).isEqualTo(version);
    assertThat(Files.readString(report)).doesNotContain(directory.toString());
    Path release = Files.createDirectory(FILES.resolve(version));
    Files.copy(report, release.resolve(REPORT));
    redflag(0, "baseline", release.resolve("known.txt").toString(), report.toString());
    for (Map.Entry<String, Set<String>> names : surface().entrySet()) {
      Files.write(NAMES.resolve(names.getKey()), new TreeSet<>(names.getValue()));
    }
    Files.writeString(
        release.resolve("README.md"),
        """
        # Files of release %s

        This release wrote the report and the baseline while it ran [the sample of 0.9.0](../0.9.0/README.md) with `redflag deep`.
        Do not change them.
        """
            .formatted(version));
  }
}
