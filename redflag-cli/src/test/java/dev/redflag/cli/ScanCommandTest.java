package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Candidate;
import dev.redflag.report.json.JsonInput;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command {@code scan}, and what the other commands do with its candidates. */
class ScanCommandTest {
  /** A run with a finding on {@code Stored.hits}. */
  private static final String RUN = "src/test/resources/compat/0.1.0/run.json";

  @TempDir Path directory;

  @BeforeEach
  void compile() throws IOException {
    compile(
        "Stored",
        """
        public class Stored {
          static int hits;
          int free, plain;
          public static void hit() { hits++; }
          public synchronized void take() { free--; }
          public boolean isFull() { return free == plain++; }
        }
        """);
  }

  private void compile(String name, String source) throws IOException {
    Path file = Files.writeString(directory.resolve(name + ".java"), source);
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", file.toString()))
        .isZero();
  }

  /** Runs a command, in which {@code ~} stands for the directory, and returns its output. */
  private String redflag(int status, String command) {
    StringWriter output = new StringWriter();
    PrintWriter to = new PrintWriter(output, true);
    String[] words =
        Stream.of(command.split(" "))
            .map(word -> word.replace("~", directory.toString()))
            .toArray(String[]::new);
    assertThat(Main.commandLine().setOut(to).setErr(to).execute(words))
        .as("%s", output)
        .isEqualTo(status);
    return output.toString();
  }

  @Test
  void candidatesFailOnlyOnRequest() {
    assertThat(redflag(0, "scan --verbose ~"))
        .doesNotContainIgnoringCase("race")
        .contains(
            "Candidate 1: Stored.hits",
            "at Stored.take(Stored.java:5)",
            "at Stored.isFull(Stored.java:6)",
            "--thread-safe=Stored",
            "2 candidates (0 suppressed) in 1 class");
    assertThat(redflag(66, "scan --fail-on-candidates --thread-safe Stored,Typo ~"))
        .contains("Stored.plain", "'Typo' matches no scanned class");
  }

  @Test
  void theConsoleShowsLikelyCandidatesAndAGateShowsAll() throws IOException {
    assertThat(redflag(0, "scan --report ~/out ~"))
        .contains("Candidate 1: Stored.hits (static field)", "also have 1 less likely one.")
        .doesNotContain("Stored.free");
    assertThat(JsonInput.read(directory.resolve("out/redflag.json")).openCandidates())
        .extracting(Candidate::isLikely)
        .containsExactly(true, false);
    assertThat(directory.resolve("out/index.html"))
        .content()
        .containsSubsequence(
            "<b>1</b> likely", "<b>1</b> less likely", "Stored.hits", "Stored.free");
    assertThat(redflag(66, "scan --fail-on-candidates ~")).contains("Candidate 2: Stored.free");
  }

  @Test
  void aWriteThatConflictsWithItselfIsShownOnce() throws IOException {
    compile(
        "Shop",
        """
        public class Shop {
          @interface Entity {} @interface PostMapping {}
          @Entity static class Item { int likes; }
          static final java.util.List<Item> SEEN = new java.util.ArrayList<>();
          @PostMapping public void like(Item item) { item.likes++; }
          public static boolean see(Item item) { return SEEN.add(item); }
        }
        """);
    String[] once = {
      "Two requests can run this line at once", "at Shop.like(Shop.java:5)",
      "Two threads can run this line at once", "at Shop.see(Shop.java:6)"
    };

    String text = redflag(0, "scan --report ~/out ~");
    for (String part : once) {
      assertThat(text).containsOnlyOnce(part);
      assertThat(directory.resolve("out/index.html")).content().containsOnlyOnce(part);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Field Stored.free",
        "candidate Stored#free",
        "Method Stored.isFull",
        "Race Stored.free Stored.isFull Stored.take"
      })
  void suppressionsApply(String line) throws IOException {
    Files.writeString(directory.resolve("races.txt"), line);
    assertThat(redflag(0, "scan --suppressions ~/races.txt ~"))
        .contains("1 candidate (1 suppressed)")
        .doesNotContain("Stored.free");
  }

  @Test
  void aBaselineAcceptsACandidateButNotItsRace() {
    redflag(0, "scan --json ~/scan.json ~");
    redflag(0, "baseline ~/known.txt ~/scan.json");
    assertThat(redflag(0, "scan --fail-on-candidates --baseline ~/known.txt ~"))
        .contains("0 candidates (2 suppressed)", "misses most");
    assertThat(redflag(66, "report --exit-code 66 --baseline ~/known.txt " + RUN))
        .contains("Variable: Stored.hits");
  }

  @Test
  void eachFormatSaysWhetherARunProvedACandidate() throws IOException {
    redflag(0, "scan --json ~/scan.json ~");
    redflag(0, "merge ~/all.session ~/scan.json " + RUN);
    assertThat(redflag(0, "report --verbose ~/all.session"))
        .contains("Proved by finding ba986b1d63f98797", "Not proved. Next: write a test");
    redflag(0, "report --out ~/out --source-root ~ ~/all.session");
    assertThat(JsonInput.read(directory.resolve("out/redflag.json")).openCandidates())
        .extracting(Candidate::provedBy)
        .containsExactly("ba986b1d63f98797", null);
    assertThat(directory.resolve("out/index.html"))
        .content()
        .contains("Proved by finding", "shared.take(...)", "shared.isFull(...)", "free--");
    assertThat(directory.resolve("out/redflag.sarif"))
        .content()
        .contains("Candidate Stored.free", "[this write](1)", "threadFlows")
        .doesNotContain("Candidate Stored.hits");
  }

  @ParameterizedTest
  @ValueSource(strings = {"lib/core.jar", "lib/Broken.class"})
  void theGateDoesNotPassWithoutCodeThatItSkipped(String file) throws IOException {
    redflag(0, "scan --json ~/scan.json ~");
    redflag(0, "baseline ~/known.txt ~/scan.json");
    Files.createDirectory(directory.resolve("lib"));
    Files.writeString(directory.resolve(file), "not code");

    assertThat(redflag(0, "scan --baseline ~/known.txt ~")).contains("1 skipped");
    assertThat(redflag(69, "scan --fail-on-candidates --baseline ~/known.txt ~"))
        .contains(Path.of(file).toString(), "option excludes");
    redflag(0, "scan --fail-on-candidates --baseline ~/known.txt --excludes lib ~");
  }

  @Test
  void onlyAScanAloneHasItsOwnSarifCategory() {
    redflag(0, "scan --json ~/scan.json --report ~/alone ~");
    redflag(0, "report --out ~/both ~/scan.json " + RUN);

    assertThat(directory.resolve("alone/redflag.sarif")).content().contains("redflag-scan/");
    assertThat(directory.resolve("both/redflag.sarif")).content().doesNotContain("automation");
  }

  @Test
  void badInputNamesItsCause() {
    assertThat(redflag(69, "scan --includes Typo ~")).contains("leave no class to scan");
    assertThat(redflag(64, "scan --class-path ~/missing ~")).contains("of the class path");
    assertThat(redflag(64, "scan ~/missing")).contains("cannot read", "missing");
    assertThat(redflag(69, "scan ~/Stored.java")).contains("read no class", "not a readable jar");
  }
}
