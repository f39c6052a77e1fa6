package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.report.json.JsonInput;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that release 0.2.0 wrote still open, and the names that it offered still exist. */
class Release020Test {
  private static final Path RELEASE = Path.of("src/test/resources/compat/0.2.0");

  @TempDir Path directory;
  private final StringWriter output = new StringWriter();

  private int redflag(String... arguments) {
    PrintWriter to = new PrintWriter(output, true);
    return Main.commandLine().setOut(to).setErr(to).execute(arguments);
  }

  private static String file(String name) {
    return RELEASE.resolve(name).toString();
  }

  private static List<String> golden(String name) throws IOException {
    List<String> lines = Files.readAllLines(RELEASE.resolve(name));
    assertThat(lines).isNotEmpty();
    return lines;
  }

  @ParameterizedTest
  @ValueSource(strings = {"run.session", "run.json"})
  void findingsKeepTheirIdsAndKeysAndTheBaselineCoversThem(String name) throws IOException {
    Path out = directory.resolve("out.json");
    assertThat(
            redflag(
                "report", file(name), "--json", out.toString(), "--baseline", file("known.txt")))
        .isZero();
    assertThat(JsonInput.read(out).findings())
        .allMatch(Finding::known)
        .extracting(Finding::id)
        .containsExactlyInAnyOrder("b9110d1042a6ee6c", "bba51eedf34af4f5", "060da6db3a1fb521");
    assertThat(golden("json-keys.txt"))
        .isSubsetOf(Surface.keys(JsonParser.parseString(Files.readString(out))));
  }

  @Test
  void theTraceReplays() throws IOException {
    Path out = directory.resolve("out.json");
    assertThat(
            redflag(
                "replay", file("run.trace"), "--predict", "--deadlocks", "--json", out.toString()))
        .isEqualTo(66);
    assertThat(JsonInput.read(out).findings())
        .anyMatch(f -> f.variable().equals("Kept.hits"))
        .anyMatch(f -> f.kind() == Finding.Kind.DEADLOCK);
  }

  @Test
  void aFindingCanBeNamedByEitherEndOfItsId() {
    assertThat(redflag("explain", "b9110d", file("run.json"))).isZero();
    assertThat(redflag("explain", "4af4f5", file("run.json"))).isZero();
    assertThat(output.toString()).contains("Finding b9110d1042a6ee6c", "Finding bba51eedf34af4f5");
  }

  @Test
  void noNameWasRemoved() throws Exception {
    assertThat(golden("commands.txt")).isSubsetOf(Surface.commands());
    assertThat(golden("agent-options.txt")).isSubsetOf(Surface.agentOptions());
    assertThat(golden("api.txt")).isSubsetOf(Surface.api());
  }
}
