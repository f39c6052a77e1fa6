package dev.redflag.analysis.suppress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.redflag.analysis.Samples;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingNames;
import dev.redflag.analysis.finding.Findings;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Suppression files and baselines as people type and save them. */
class TypedSuppressionsTest {
  @TempDir Path directory;

  private static Finding raceIn(String method) {
    return Findings.of(
        Samples.race(
            "com.acme.Counter.hits",
            Samples.access(true, Samples.site("com.acme.Counter", method, 3, "I"), "one"),
            Samples.access(false, Samples.site("com.acme.Counter", "get", 9, "I"), "two")),
        1);
  }

  private Suppressions read(String text, String charset) throws Exception {
    return Suppressions.read(
        List.of(
            Files.write(directory.resolve("known.txt"), text.getBytes(Charset.forName(charset)))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "windows-1252"})
  void theEncodingDoesNotMatter(String charset) throws Exception {
    Suppressions read =
        read("# geprüft\r\n[a]\r\nreason = Zähler\r\nField com.acme.Counter.hits # ü\r\n", charset);
    assertThat(read.uses(List.of(raceIn("hit"))))
        .extracting(SuppressionUse::sentence)
        .containsExactly(
            "the suppression 'Field com.acme.Counter.hits' (a) covers 1 finding: "
                + (charset.equals("windows-1252") ? "Z\uFFFDhler" : "Zähler"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\ufeffField com.acme.Counter.hits",
        "field com.acme.Counter.hits",
        "NOMONITOR FIELD com.acme.Counter.hits",
        "Field com.acme.Counter#hits",
        "Method com.acme.Counter#hit()",
        "Method com.acme.Counter::hit",
        "Field \"com.acme.Counter.hits\"",
        "Field 'a.B.c', 'com.acme.Counter.hits' # two",
        "Field a.B.c,com.acme.Counter.hits,",
        "\u00a0Field\u00a0com.acme.Counter.hits\u200b\u00a0",
        "# one\rField\tcom.acme.Counter.hits\r\r",
        "[a]\nREASON=x\nExpires = \"2999/1/31\" #later\nField com.acme.Counter.hits",
        "Field ****************************************s",
        "race com.acme.Counter#hits com.acme.Counter#get com.acme.Counter#hit"
      })
  void suppressesTheRace(String text) throws Exception {
    assertThat(read(text, "UTF-8").apply(raceIn("hit")).suppressed()).isTrue();
  }

  @Test
  void manyAsterisksThatDoNotMatchReturn() throws Exception {
    assertThat(read("Field " + "*".repeat(40) + "x", "UTF-8").apply(raceIn("hit")).suppressed())
        .isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "see issue #123 | see issue #123",
        "see #123  # a comment | see #123",
        "\"a # b\" # a comment | a # b",
        "x = y, it's fine | x = y, it's fine"
      })
  void aReasonKeepsItsText(String typed, String reason) throws Exception {
    Suppressions read = read("[a]\nreason = " + typed + "\nField a.B.c", "UTF-8");
    assertThat(read.uses(List.of()).get(0).suppression().stanza().reason()).isEqualTo(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Feild a.B.c | UTF-8 | (did you mean 'Field'?)",
        "resaon = x | UTF-8 | (did you mean 'reason'?)",
        "Field “a.B.c” | UTF-8 | typographic quotes",
        "Field a.B c | UTF-8 | several names separated by commas",
        "expires = 01/02/2027 | UTF-8 | write the date as in",
        "Field a.B.größe | windows-1252 | not valid UTF-8"
      })
  void whatIsAmbiguousIsRefusedWithFileLineAndCause(String line, String charset, String cause) {
    assertThatThrownBy(() -> read("[a]\n" + line, charset))
        .isInstanceOf(SuppressionException.class)
        .hasMessageContainingAll("known.txt:2: ", cause);
  }

  @ParameterizedTest
  @ValueSource(strings = {"adds two numbers", "a, b = c # d", "says \"hi\" twice", "bug #12"})
  void aRaceLineCoversMethodsWithUnusualNames(String method) throws Exception {
    Path file = directory.resolve("baseline.txt");
    Files.writeString(
        file,
        FindingNames.raceNames(raceIn(method)).stream()
            .map(name -> name.contains("\"") ? "'" + name + "'" : "\"" + name + "\"")
            .collect(Collectors.joining(" ", "Race ", "\n")));
    Suppressions read = Suppressions.read(new Suppressions.Sources(List.of(), file, false));
    assertThat(read.apply(raceIn(method)).known()).isTrue();
    assertThat(read.apply(raceIn("other")).known()).isFalse();
  }
}
