package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.gson.JsonParser;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.pairs.Pairs;
import dev.redflag.analysis.pairs.PairsFile;
import dev.redflag.analysis.pairs.SeenSites;
import dev.redflag.fleet.FleetStatus;
import dev.redflag.fleet.StoreAddress;
import dev.redflag.fleet.store.Store;
import dev.redflag.report.json.JsonInput;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that release 0.1.0 wrote still open, and the names that it offered still exist. */
class CompatibilityTest {
  private static final Path RELEASE = Path.of("src/test/resources/compat/0.1.0");

  @TempDir Path copy;
  private final StringWriter output = new StringWriter();

  /** Some commands write to the files that they open. */
  @BeforeEach
  void copyTheFiles() throws IOException {
    try (Stream<Path> files = Files.list(RELEASE)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(file.getFileName()));
      }
    }
  }

  private String file(String name) {
    return copy.resolve(name).toString();
  }

  private int redflag(String... arguments) {
    PrintWriter to = new PrintWriter(output, true);
    return Main.commandLine().setOut(to).setErr(to).execute(arguments);
  }

  private List<Finding> written() throws IOException {
    return JsonInput.read(copy.resolve("out.json")).findings();
  }

  @ParameterizedTest
  @ValueSource(strings = {"run.session", "run.json"})
  void findingsKeepTheirIdsAndTheBaselineCoversThem(String name) throws IOException {
    assertThat(
            redflag(
                "report", file(name), "--json", file("out.json"), "--baseline", file("known.txt")))
        .as("%s", output)
        .isZero();
    assertThat(written())
        .extracting(Finding::id, Finding::variable, Finding::known)
        .containsExactlyInAnyOrder(
            tuple("ba986b1d63f98797", "Stored.hits", true),
            tuple("dcc37e937d8afc6e", "java.util.HashMap", true));
  }

  @Test
  void theTraceReplays() throws IOException {
    assertThat(redflag("replay", file("run.trace"), "--json", file("out.json"))).isEqualTo(66);
    assertThat(written())
        .extracting(Finding::variable)
        .containsOnly("Stored.hits", "java.util.HashMap");
  }

  @Test
  void thePairsOpen() throws Exception {
    Pairs pairs = PairsFile.read(copy.resolve("app.pairs"));
    assertThat(pairs.pairs()).isEqualTo(4);
    assertThat(pairs.groups()).hasSize(2);
    assertThat(SeenSites.read(copy.resolve("app.pairs.seen")).possible(pairs)).isEqualTo(pairs);
  }

  @Test
  void theStoreOpens() throws Exception {
    try (Store store = Store.open(StoreAddress.of(file("fleet.db"), name -> null))) {
      assertThat(store.status())
          .extracting(FleetStatus::program, FleetStatus::runs, FleetStatus::proved)
          .containsExactly(tuple("Stored", 5L, 2L));
    }
    assertThat(redflag("fleet", "report", "--store", file("fleet.db"), "--json", file("out.json")))
        .isZero();
    assertThat(written()).extracting(Finding::variable).containsExactly("Stored.hits");
  }

  private static List<String> golden(String name) throws IOException {
    List<String> lines = Files.readAllLines(RELEASE.resolve(name));
    assertThat(lines).isNotEmpty();
    return lines;
  }

  @Test
  void noCommandOrFlagWasRemoved() throws IOException {
    assertThat(golden("commands.txt")).isSubsetOf(Surface.commands());
  }

  @Test
  void noAgentOptionWasRemoved() throws IOException {
    assertThat(golden("agent-options.txt")).isSubsetOf(Surface.agentOptions());
  }

  @Test
  void noApiSignatureWasRemoved() throws Exception {
    assertThat(golden("api.txt")).isSubsetOf(Surface.api());
  }

  @Test
  void noJsonKeyWasRemoved() throws IOException {
    Path known = Files.writeString(copy.resolve("suppressions"), "Field java.util.HashMap");
    redflag(
        "report",
        file("every-key.json"),
        "--suppressions",
        known.toString(),
        "--json",
        file("out.json"));
    assertThat(golden("json-keys.txt"))
        .isSubsetOf(
            Surface.keys(JsonParser.parseString(Files.readString(copy.resolve("out.json")))));
  }
}
