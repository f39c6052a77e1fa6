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

  /** The racing variables, each with the name of its program. */
  private record Verdicts(Set<String> proved, Set<String> reported, String console) {}

  @Test
  void everyRaceIsReportedAndNoOtherIsProved() throws IOException {
    Path classes = HotProgram.compile(directory, FIRST, COUNT);

    Verdicts exact = run(classes, "prune=no-hot-sites");
    Verdicts hot = run(classes);
    Verdicts counted = run(classes, "stats=true");

    assertThat(exact.proved()).hasSizeBetween(COUNT / 4, 3 * COUNT / 2);
    for (Verdicts verdicts : List.of(hot, counted)) {
      assertThat(verdicts.reported()).containsAll(exact.proved());
      assertThat(exact.reported()).containsAll(verdicts.proved());
      assertThat(verdicts.proved())
          .as("races on fields stay proved")
          .containsAll(exact.proved().stream().filter(name -> name.contains(" random.")).toList());
    }
    for (String counter :
        List.of(
            "plain stores by an owner",
            "young objects moved to a table",
            "objects that outlived their cell",
            "reads of frozen variables",
            "frozen variables written",
            "accesses recorded for a range of elements",
            "races suspected from a coarse history")) {
      assertThat(counted.console()).containsPattern(counter + ": [1-9]");
    }
    assertThat(counted.console()).contains("faults of Redflag itself: 0");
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
      String frame = finding.accesses().get(0).stack().get(0);
      String program = frame.substring("random.".length(), frame.indexOf('.', "random.".length()));
      String variable = program + " " + finding.variable();
      verdicts.reported().add(variable);
      if (finding.confidence().equals("proved")) {
        verdicts.proved().add(variable);
      }
    }
    return verdicts;
  }
}
