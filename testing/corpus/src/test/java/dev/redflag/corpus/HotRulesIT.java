package dev.redflag.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the rules for hot sites, at thresholds near zero, with the exact rules on random
 * programs. {@code -Dredflag.programs=2000 -Dredflag.programs.first=12345} selects other seeds.
 */
class HotRulesIT {
  private static final int COUNT = Integer.getInteger("redflag.programs", 150);
  private static final int FIRST = Integer.getInteger("redflag.programs.first", 0);

  @TempDir Path directory;

  /**
   * Each racing variable with its program and its confidence. A permit can change which of a
   * thread's sites a finding names.
   */
  private record Verdicts(Set<String> findings, Set<String> ids, String console) {}

  @Test
  void theRacingVariablesAreThoseOfTheExactRules() throws IOException {
    Path library = RandomProgram.pack(HotProgram.compile(directory, FIRST, COUNT));
    Verdicts exact = run(library, "prune=no-hot-sites");
    Verdicts counted = run(library, "stats=true");

    assertThat(exact.findings()).hasSizeBetween(COUNT / 4, 4 * COUNT);
    assertThat(run(library).findings()).containsExactlyInAnyOrderElementsOf(exact.findings());
    assertThat(counted.findings()).containsExactlyInAnyOrderElementsOf(exact.findings());
    for (String counter :
        List.of(
            "plain stores by an owner",
            "permits for chunks",
            "accesses under a cached permit",
            "chunks of long arrays folded",
            "young objects moved to a table",
            "young objects whose cells were reused",
            "reads of frozen variables",
            "frozen variables written")) {
      assertThat(counted.console()).containsPattern(counter + ": [1-9]");
    }
    assertThat(counted.console()).contains("faults of Redflag itself: 0");
  }

  @Test
  void theProjectsCodeKeepsTheSitesOfItsFindingsToo() throws IOException {
    Path project = HotProgram.compile(directory, FIRST, COUNT / 2);
    Verdicts exact = run(project, "prune=no-hot-sites");
    Verdicts warm = run(project, "stats=true");

    assertThat(exact.findings()).hasSizeGreaterThan(COUNT / 8);
    assertThat(warm.findings()).containsExactlyInAnyOrderElementsOf(exact.findings());
    assertThat(warm.ids()).containsExactlyInAnyOrderElementsOf(exact.ids());
    assertThat(run(project).ids()).containsExactlyInAnyOrderElementsOf(exact.ids());
    assertThat(warm.console())
        .containsPattern("young objects moved to a table: [1-9]")
        .contains("plain stores by an owner: 0", "accesses under a cached permit: 0");
  }

  private Verdicts run(Path classes, String... options) {
    Path json = directory.resolve("findings" + String.join("", options).length() + ".json");
    List<String> all = new ArrayList<>(List.of(options));
    all.add("json=" + json);
    Outcome outcome =
        ForkedJvm.of(Jdk.running())
            .option(
                "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Dredflag.test.eagerHotSites=true")
            .agent(ForkedJvm.agentJar(), all.toArray(String[]::new))
            .classPath(classes)
            .run("random.Main");
    assertThat(outcome.stdout()).isEqualTo("done" + System.lineSeparator());
    Verdicts verdicts = new Verdicts(new TreeSet<>(), new TreeSet<>(), outcome.stderr());
    for (Findings.Finding finding : Findings.read(json).findings()) {
      String program = finding.accesses().get(0).stack().get(0).replaceAll("\\.\\w+\\(.*", "");
      verdicts.findings().add(String.join(" ", program, finding.variable(), finding.confidence()));
      verdicts.ids().add(program + " " + finding.id());
    }
    return verdicts;
  }
}
