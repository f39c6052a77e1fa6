package dev.redflag.agent.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import dev.redflag.testkit.jvm.TestClassPath;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** When a thread that works alone skips its accesses, and that races and edges are kept. */
@ParameterizedClass
@MethodSource("jdks")
class LoneThreadIT {
  private final Jdk jdk;
  @TempDir Path directory;

  LoneThreadIT(Jdk jdk) {
    this.jdk = jdk;
  }

  static List<Jdk> jdks() {
    return Jdk.all();
  }

  private Outcome run(String options, String main, String... arguments) {
    return ForkedJvm.of(jdk)
        .agent(ForkedJvm.agentJar(), "json=" + directory.resolve("found.json"), options)
        .classPath(TestClassPath.withJunit())
        .run("programs." + main, arguments);
  }

  private List<Findings.Finding> findings() {
    return Findings.read(directory.resolve("found.json")).findings();
  }

  private List<String> racesOf(String testClass, int tests) {
    Outcome outcome = run("prune=on", "LoneThreads", testClass);
    assertThat(outcome.stdout()).as(outcome.stderr()).isEqualToIgnoringNewLines(tests + " passed");
    return findings().stream()
        .map(finding -> finding.variable().replaceAll("@.*", "").replaceAll(".*\\.", ""))
        .filter(variable -> !variable.equals("sink"))
        .toList();
  }

  @Test
  void thePhaseBeginsAgainAndItsAccessesAreCounted() {
    Outcome outcome = run("stats=on", "LoneThreads", "Phases");
    assertThat(outcome.stdout()).as(outcome.stderr()).isEqualToIgnoringNewLines("2 passed");
    assertThat(outcome.stderr()).containsPattern("accesses skipped by a lone thread: [1-9]");
  }

  @Test
  void theSwitchTurnsAllSkippingOff() {
    Outcome outcome = run("stats=on,prune=no-single-thread", "YoungPublication", "Plain", "before");
    assertThat(outcome.stderr()).containsPattern("accesses skipped by a lone thread: 0\\R");
  }

  @Test
  @Tag("full")
  @Tag("gate")
  void racesAreFoundIfTheLoneThreadComesFirst() {
    assertThat(racesOf("First", 7))
        .containsExactlyInAnyOrder(
            "afterSubmit",
            "afterFork",
            "afterNotify",
            "afterInterrupt",
            "afterConnect",
            "beforePoll",
            "beforeTimer");
  }

  @Test
  void racesAreFoundIfTheLoneThreadComesSecond() {
    assertThat(racesOf("Second", 1))
        .containsOnly("earlier", "atomic", "long[]", "ArrayList", "HashMap");
  }

  @Test
  void theHistoryIsIgnoredOnlyWhileItCannotRace() {
    assertThat(racesOf("History", 1)).containsExactly("long[]");
  }

  @Test
  @Tag("full")
  @Tag("gate")
  void aFinalizerCountsOnceItsObjectExists() {
    assertThat(racesOf("Finalizer", 2)).isEmpty();
  }

  @Test
  @Tag("full")
  @Tag("gate")
  void aMonitorWithoutAnEntryStillOrders() {
    assertThat(racesOf("Monitor", 1)).isEmpty();
  }

  @Test
  @Tag("full")
  @Tag("gate")
  void aNewThreadsFirstRaceHasBothStacksAfterTheBudgetIsSpent() {
    run("prune=on", "LateThreads");
    assertThat(findings())
        .filteredOn(finding -> finding.variable().endsWith(".counter"))
        .isNotEmpty()
        .flatExtracting(Findings.Finding::accesses)
        .allSatisfy(access -> assertThat(access.stack().toString()).contains("LateThreads.count("));
  }
}
