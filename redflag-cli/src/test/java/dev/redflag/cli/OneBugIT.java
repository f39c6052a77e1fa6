package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.cli.launch.RecentReports;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The races on one object are one entry with one fix, and the summary cites what was printed. */
class OneBugIT {
  private static final String PROGRAMS = Path.of("target/test-classes").toAbsolutePath().toString();
  private static final Path COMMAND = Path.of("target/redflag-cli.jar").toAbsolutePath();

  @TempDir static Path directory;
  private static String console = "";

  @BeforeAll
  static void runUnlocked() throws IOException {
    Files.createDirectories(directory.resolve("target/redflag"));
    console = run("--json target/redflag/redflag.json --session run.session").stderr();
  }

  private static Outcome redflag(List<String> words) {
    return ForkedJvm.of(Jdk.running())
        .in(directory)
        .option("-Dredflag.cacheDir=" + directory.resolve("cache")) // Other tests save results too.
        .option("-XX:TieredStopAtLevel=1", "-jar")
        .run(COMMAND.toString(), words.toArray(new String[0]));
  }

  private static Outcome run(String options, String... arguments) {
    return runProgram("programs.Structures", options, arguments);
  }

  private static Outcome runProgram(String program, String options, String... arguments) {
    List<String> words = new ArrayList<>(List.of(("run " + options).strip().split(" ", -1)));
    words.addAll(List.of("--", Jdk.running().java().toString(), "-XX:TieredStopAtLevel=1"));
    words.addAll(List.of("-cp", PROGRAMS, program));
    words.addAll(List.of(arguments));
    return redflag(words);
  }

  private static List<String> matches(String text, String regex) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
  }

  private static List<String> entriesOf(String text) {
    return matches(text, "(?m)^  \\d+\\. programs\\.Structures.(\\S+)");
  }

  @Test
  void eachStructureIsOneRaceAndIndependentVariablesStaySeparate() {
    assertThat(entriesOf(console))
        .as(console)
        .containsExactlyInAnyOrder(
            "names",
            "chained",
            "chain",
            "ring",
            "struct",
            "stacks",
            "stacks",
            "Statistics.requests",
            "Statistics.bytes",
            "Statistics.byUser",
            "Statistics.byPage",
            "SHELF");
    assertThat(matches(console, "(WARNING): DATA RACE")).hasSize(12);
    assertThat(matches(console, "Fix: hold one lock around each whole use of .*\\.(\\w+), or"))
        .containsExactlyInAnyOrder(
            "names", "chained", "chain", "ring", "struct", "stacks", "stacks");
  }

  @Test
  void preparingFieldsDoesNotCoupleThemAndAnEnclosingInstanceIsNoHolder() {
    String text = runProgram("programs.PreparedServer", "").stderr();
    assertThat(matches(text, "(?m)^  \\d+\\. programs\\.(\\S+)"))
        .as(text)
        .contains("PreparedServer.mode", "PreparedServer.isOpen", "PreparedServer.requests")
        .hasSize(4);
    assertThat(matches(text, "Part of: (.*)")).containsExactly("programs.PreparedServer");
    assertThat(text).doesNotContain("this$0");
  }

  @Test
  void aSetUpMethodDoesNotCoupleWhatItComputesAndACacheStaysOneRace() {
    String text = runProgram("programs.ConfiguredServer", "").stderr();
    assertThat(matches(text, "(?m)^  \\d+\\. programs\\.ConfiguredServer\\.?(\\S*)"))
        .as(text)
        .containsExactlyInAnyOrder("requests", "errors", "timeout", "retries", "name", "");
    assertThat(matches(text, "Part of: (.*)")).hasSize(1);
  }

  @Test
  void theAdviceFollowsTheValuesOfAFieldAndLeavesCachesIndependent() {
    String text = runProgram("programs.LooseTypes", "").stderr();
    assertThat(
            matches(
                text.replaceAll("\\s+", " "), " \\d+\\. programs\\.LooseTypes\\.(\\w+ [a-z-]+)"))
        .as(text)
        .containsExactlyInAnyOrder(
            "compared flag",
            "text immutable-publication",
            "list unsafe-publication",
            "path lazy-initialization",
            "title lazy-initialization",
            "hash lazy-initialization");
    assertThat(text).doesNotContain("Part of:", "is not enough");
  }

  @Test
  void theConsoleCallsNoInsertionAReadAndAdvisesACopyForAStream() {
    String text = runProgram("programs.SharedInputs", "").stderr();
    assertThat(matches(text, "(?m)^(\\w+( write)?) of java.util.* by thread \"Thread-0\""))
        .as(text)
        .containsExactly("Possible write", "Possible write", "Read");
    assertThat(text).contains("give it a copy");
    assertThat(runProgram("programs.SharedInputs", "", "copies").stderr()).doesNotContain("byte[]");
  }

  @Test
  void explainFindsEachPrintedIdAfterAPlainRun() {
    String text = runProgram("programs.SharedInputs", "").stderr();
    List<String> ids = matches(text, "[Ff]inding ([0-9a-f]{6,16})\\b");
    assertThat(ids).as(text).hasSize(8);
    for (String id : ids) {
      Outcome explained = redflag(List.of("explain", id));
      assertThat(explained.stdout()).as(explained.stderr()).contains(id, "programs.SharedInputs");
    }
    assertThat(redflag(List.of("explain", "0123456789abcdef")).status()).isEqualTo(64);
  }

  @Test
  void thePrintedFixRepairsTheProgram() {
    Outcome locked = run("", "locked");
    assertThat(locked.status()).as(locked.stderr()).isZero();
  }

  @Test
  void theSummaryCitesPrintedFindingsWithTheirPatterns() {
    List<String> cited = matches(console, "(?m)^     ([a-z-]+ in test code, finding \\w{6})");
    assertThat(cited).hasSize(12);
    for (String citation : cited) {
      String[] parts = citation.split(" in test code, finding ", -1);
      assertThat(console).containsPattern("Finding \\w{10}" + parts[1] + ", " + parts[0] + ":");
    }
  }

  @Test
  void explainFindsACitedIdInTheReportOfTheBuild() throws IOException {
    String id = matches(console, "Structures.names\\R.*finding (\\w{6})").get(0);
    for (Path saved : new RecentReports(directory.resolve("cache")).newestFirst()) {
      Files.delete(saved);
    }
    assertThat(redflag(List.of("explain", id)).stdout())
        .contains(id, "Part of: programs.Structures$NameTable in programs.Structures.names");
  }

  @Test
  void aSessionKeepsTheGroupsAndTheHolderSuppressesOne() throws IOException {
    Files.writeString(directory.resolve("known.txt"), "Object programs.Structures.names\n");
    Outcome report = redflag(List.of("report", "--suppressions", "known.txt", "run.session"));
    assertThat(matches(report.stdout(), "(WARNING): DATA RACE")).as(report.stderr()).hasSize(11);
    assertThat(report.stdout()).doesNotContain("NameSet", "NameTable");
  }
}
