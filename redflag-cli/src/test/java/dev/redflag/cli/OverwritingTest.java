package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No command replaces a file of another kind. */
class OverwritingTest {
  private static final Path REPORT = Path.of("src/test/resources/compat/0.1.0/run.json");

  @TempDir Path directory;
  private final StringWriter output = new StringWriter();

  private int redflag(String command, Path out) {
    PrintWriter to = new PrintWriter(output, true);
    String[] words =
        Stream.of(command.split(" ", -1))
            .map(
                word ->
                    word.equals("OUT")
                        ? out.toString()
                        : word.equals("IN") ? REPORT.toString() : word)
            .toArray(String[]::new);
    return Main.commandLine().setOut(to).setErr(to).execute(words);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "baseline OUT IN",
        "report IN --sarif OUT",
        "report IN --junit OUT",
        "pairs -cp . -o OUT Main"
      })
  void aJsonReportStays(String command) throws IOException {
    Path out = Files.copy(REPORT, directory.resolve("a.json"));
    assertThat(redflag(command, out)).isEqualTo(64);
    assertThat(output.toString()).contains("exists and is not");
    assertThat(out).hasSameBinaryContentAs(REPORT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "baseline OUT IN",
        "report IN --sarif OUT",
        "report IN --junit OUT",
        "report IN --json OUT",
        "report IN --out OUT"
      })
  void aCommandReplacesItsOwnOutput(String command) {
    Path out = directory.resolve("out");
    assertThat(redflag(command, out)).isZero();
    assertThat(redflag(command, out)).as("%s", output).isZero();
  }
}
