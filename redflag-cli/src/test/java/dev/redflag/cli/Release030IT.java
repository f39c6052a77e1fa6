package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.explore.Failure;
import dev.redflag.report.json.JsonInput;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The reports, schedules and baseline that release 0.3.0 wrote still work. */
class Release030IT {
  private static final Path RELEASE = Path.of("src/test/resources/compat/0.3.0").toAbsolutePath();
  private static final String JAR = Path.of("target/redflag-cli.jar").toAbsolutePath().toString();
  private static final String SOLD = "b479fb53282910eb";
  private static final String HANG = "8964a139fb1d9c18";

  /** Release 0.3.0 gave one id to all hangs of a program. Now each hang has its own. */
  private static final String THIS_HANG = "12ba968ee65b0144";

  @TempDir static Path classes;
  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    Path source = Files.copy(RELEASE.resolve("Seats.java.txt"), classes.resolve("Seats.java"));
    Javac.compile(Jdk.running(), List.of(source), classes);
  }

  private String copy(String name) throws IOException {
    return Files.copy(RELEASE.resolve(name), directory.resolve(name)).toString();
  }

  private Outcome redflag(int status, String... arguments) {
    Outcome outcome =
        ForkedJvm.of(Jdk.running())
            .in(directory)
            .option("-XX:TieredStopAtLevel=1", "-jar")
            .run(JAR, arguments);
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(status);
    return outcome;
  }

  private Outcome explore(int status, String scenario, String... options) {
    List<String> words = new ArrayList<>(List.of("explore", "--json", "out.json"));
    words.addAll(List.of(options));
    words.addAll(List.of("--", Jdk.running().java().toString(), "-XX:TieredStopAtLevel=1"));
    words.addAll(List.of("-cp", classes.toString(), "Seats"));
    if (scenario.equals("hang")) {
      words.add("hang");
    }
    return redflag(status, words.toArray(new String[0]));
  }

  private List<Failure> failures() throws IOException {
    return JsonInput.read(directory.resolve("out.json")).failures();
  }

  @ParameterizedTest
  @CsvSource({"sold.session," + SOLD, "sold.json," + SOLD, "hang.json," + HANG})
  void aReportKeepsItsFailureAndTheBaselineCoversIt(String name, String id) throws IOException {
    redflag(0, "report", copy(name), "--json", "out.json", "--baseline", copy("known.txt"));

    assertThat(failures())
        .allMatch(Failure::suppressed)
        .extracting(Failure::id)
        .containsExactly(id);
  }

  @ParameterizedTest
  @CsvSource({"sold, sold twice," + SOLD, "hang, Seats.enter(Seats.java:16)," + THIS_HANG})
  void aScheduleReplaysItsFailure(String scenario, String text, String id) throws IOException {
    Outcome outcome = explore(66, scenario, "--replay=" + copy(scenario + ".schedule"));

    assertThat(outcome.stderr()).contains(text);
    assertThat(failures()).extracting(Failure::id).containsExactly(id);
  }

  @Test
  void theBaselineCoversAHangInAReportOfToday() throws IOException {
    explore(66, "hang", "--seed", "1");
    redflag(0, "report", "out.json", "--json", "covered.json", "--baseline", copy("known.txt"));

    assertThat(JsonInput.read(directory.resolve("covered.json")).failures())
        .singleElement()
        .matches(Failure::suppressed);
  }

  @Test
  void theBaselineCoversAHangInAMergedReport() throws IOException {
    explore(66, "hang", "--replay=" + copy("hang.schedule"));
    Path other = Path.of("src/test/resources/compat/0.4.0/run.json").toAbsolutePath();
    redflag(0, "report", "out.json", other.toString(), "--json", "merged.json");
    redflag(0, "report", "merged.json", "--json", "out.json", "--baseline", copy("known.txt"));
    assertThat(failures())
        .filteredOn(Failure::suppressed)
        .extracting(Failure::id)
        .containsExactly(THIS_HANG);
  }

  @ParameterizedTest
  @CsvSource({"sold," + SOLD, "hang," + THIS_HANG})
  void theBaselineCoversWhatExplorationFindsToday(String scenario, String id) throws IOException {
    explore(0, scenario, "--seed", "1", "--schedules", "200", "--baseline", copy("known.txt"));

    assertThat(failures())
        .allMatch(Failure::suppressed)
        .extracting(Failure::id)
        .containsExactly(id);
  }
}
