package dev.redflag.production.datacollider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** DataCollider on cold code, on collections in arguments, and after an exception. */
class NearMissIT {

  @TempDir Path directory;

  private static Outcome run(String options, String program, String... arguments) {
    return ForkedJvm.of(Jdk.running())
        .classPath(Path.of("target/test-classes"))
        .agent(ForkedJvm.agentJar(), "detector=datacollider,budget=100%,seed=1,delay=1000", options)
        .run(program, arguments);
  }

  @Test
  void coldCodeIsSampledWithAnEmptyAndAFilledCache() {
    for (int run = 0; run < 2; run++) {
      Outcome outcome =
          run("halt-on-race,rate=1,cacheDir=" + directory, "programs.SampledLater", "cold");
      assertThat(outcome.stderr())
          .contains("Variable: programs.SampledLater$Shop.count", "Both threads were caught")
          .doesNotContain("internal error", "had no effect");
      assertThat(directory.resolve("classes")).isNotEmptyDirectory();
    }
  }

  @Test
  void theSummaryStatesWhatLoadingCost() {
    assertThat(run("rate=10", "programs.Chased", "locked").stderr())
        .containsPattern(
            "It watched \\d+ accesses for near misses. The budget covered \\d+ class(es)? from the start.")
        .doesNotContain("WARNING");
  }

  @Test
  void classesBeyondTheBudgetLoadWithoutHooks() {
    Outcome outcome =
        ForkedJvm.of(Jdk.running())
            .classPath(Path.of("target/test-classes"))
            .agent(ForkedJvm.agentJar(), "detector=datacollider,budget=0.001%")
            .run("programs.EscapingConstructors");
    assertThat(outcome.stderr())
        .containsPattern("The budget covered 1 of \\d+ classes from the start")
        .doesNotContain("internal error");
  }

  @Test
  @Tag("full")
  @Tag("gate")
  void anExceptionLeadsToTheOtherUserOfItsCollection() {
    Outcome outcome = run("halt-on-race", "programs.SampledLater", "failing");
    assertThat(outcome.stdout()).isEqualToIgnoringNewLines("failed");
    assertThat(outcome.stderr())
        .contains(
            "Variable: java.util.ArrayList",
            "at programs.SampledLater$Shop.describe(",
            "at programs.SampledLater$Clerk.order(");
  }

  @Test
  @Tag("full")
  @Tag("gate")
  void aCollectionInAnArgumentIsReadUnlessTheCallLocksFirst() throws IOException {
    List<String> racing = sites("// races");
    List<String> locking = sites("// locks");
    Outcome outcome =
        run(
            "json="
                + directory.resolve("out.json")
                + ",sites="
                + String.join(",", racing)
                + ","
                + String.join(",", locking),
            "programs.SampledArguments");
    assertThat(outcome.stdout().lines()).hasSize(7).containsOnly("true");
    assertThat(racing).hasSize(5);
    assertThat(outcome.stderr()).doesNotContain("not sampled", "internal error");
    assertThat(Files.readString(directory.resolve("out.json")))
        .contains(racing)
        .doesNotContain(locking);
  }

  private static List<String> sites(String mark) throws IOException {
    List<String> lines =
        Files.readAllLines(Path.of("src/test/java/programs/SampledArguments.java"));
    return IntStream.range(0, lines.size())
        .filter(i -> lines.get(i).endsWith(mark))
        .mapToObj(i -> "programs.SampledArguments.read(SampledArguments.java:" + (i + 1) + ")")
        .toList();
  }
}
