package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.json.JsonInput;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code redflag explore} on programs, as a user runs it. */
@Tag("oldest")
class ExploreIT {
  @TempDir static Path classes;
  @TempDir Path directory;

  @BeforeAll
  static void compile() {
    Exploring.compile(classes);
  }

  static List<Jdk> jdks() {
    return Jdk.all();
  }

  private Exploring on(Jdk jdk) {
    return new Exploring(jdk, directory, classes);
  }

  private static void assertStatus(Outcome outcome, int status) {
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(status);
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void aLostUpdateIsFoundExplainedAndReplayed(Jdk jdk) throws IOException {
    Exploring user = on(jdk);
    Outcome found = user.explore("--seed 1", "Bugs lostUpdate");
    assertStatus(found, 66);
    assertThat(found.stderr())
        .contains("WARNING: FAILED SCHEDULE", "invariant is broken")
        .containsPattern("Bugs\\.\\w+:\\d+ writes Bugs.plain");
    Run run = user.run();
    Failure failure = run.failures().get(0);
    assertThat(failure.replayable()).isTrue();
    assertThat(Evidence.of(run.findings().get(0)).harm()).contains("AssertionError");
    assertThat(run.exploration().raceSchedules()).containsKey(run.findings().get(0).id());

    assertStatus(user.explore("--replay=" + failure.schedule(), "Bugs lostUpdate"), 66);
    assertThat(user.run().failures().get(0).steps()).isEqualTo(failure.steps());

    Outcome changed = user.explore("--replay=" + failure.schedule(), "Bugs lostUpdate fixed");
    assertStatus(changed, 69);
    assertThat(changed.stderr()).contains("the replay differs at step", "Now it enters a monitor");
  }

  @Tag("full")
  @ParameterizedTest
  @MethodSource("jdks")
  void theCommonPoolAndVirtualThreadsAreControlled(Jdk jdk) throws IOException {
    Exploring user = on(jdk);
    assertStatus(user.explore("--seed 1 --schedules 100", "Bugs parallelStream fixed"), 0);
    assertThat(user.run().exploration().uncontrolled()).isZero();
    assertThat(user.run().exploration().distinct()).isGreaterThan(10);
    assumeTrue(jdk.feature() >= 21);
    assertStatus(user.explore("--seed 1", "Edges virtualThreads"), 66);
    assertThat(user.run().failures()).singleElement().matches(Failure::replayable);
  }

  @Tag("full")
  @Test
  @Tag("gate")
  void aFailureAppearsInEveryReportAndABaselineCoversIt() throws IOException {
    Exploring user = on(Jdk.running());
    String program = "Bugs lockLeftByDeadThread";
    Outcome found = user.explore("--seed 1 --jobs 2 --report out --session s%p.bin", program);
    assertStatus(found, 66);
    assertThat(found.stderr()).contains("did not release before it ended", "in 2 JVMs");
    Failure failure = user.run().failures().get(0);
    assertThat(failure.kind()).isEqualTo(Failure.Kind.HANG);
    try (var reports = Files.list(directory.resolve("out"))) {
      assertThat(reports.filter(file -> !file.endsWith("coverage.html")))
          .hasSize(4)
          .allSatisfy(file -> assertThat(file).content().contains(failure.id()));
    }
    assertThat(user.redflag("explain", failure.id().substring(0, 8), "run.json").stdout())
        .contains("did not release before it ended");
    assertStatus(user.redflag("merge", "merged.bin", "run.json"), 0);
    user.redflag("report", "--json", "again.json", "merged.bin");
    assertThat(JsonInput.read(directory.resolve("again.json")).exploration())
        .isEqualTo(user.run().exploration());

    assertStatus(user.redflag("baseline", "known.txt", "run.json"), 0);
    assertStatus(user.explore("--seed 2 --schedules 60 --baseline known.txt", program), 0);
    assertThat(user.run().failures()).singleElement().matches(Failure::suppressed);
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({
    "sockets, 0, no failure",
    "childProcess, 0, outside the scheduler's control",
    "notRepeatable, 0, no failure",
    "busyWithTimeout, 0, no failure",
    "sleepAsJoin, 0, no failure",
    "threadStates, 0, no failure",
    "plainSpin, 66, no failure"
  })
  void theLimitsCauseNoFalseFailure(String name, int status, String text) throws IOException {
    Exploring user = on(Jdk.running());
    Outcome outcome = user.explore("--seed 1 --schedules 8", "Edges " + name);
    assertStatus(outcome, status);
    assertThat(outcome.stderr()).contains(text);
    assertThat(user.run().failures()).isEmpty();
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({"--early-timeouts, sleepAsJoin", "--schedules=3000, randomNumbers"})
  void timeoutsClocksAndRandomNumbersReplay(String option, String name) throws IOException {
    Exploring user = on(Jdk.running());
    assertStatus(user.explore("--seed 1 " + option, "Edges " + name), 66);
    Failure failure = user.run().failures().get(0);
    assertStatus(user.explore("--replay=" + failure.schedule(), "Edges " + name), 66);
    assertThat(user.run().failures()).singleElement().matches(Failure::replayable);
  }

  @Tag("full")
  @ParameterizedTest
  @MethodSource("jdks")
  void aSourceFileIsExplored(Jdk jdk) throws IOException {
    Exploring user = new Exploring(jdk, directory, directory);
    Files.copy(Exploring.SOURCES.resolve("Bugs.java"), directory.resolve("Bugs.java"));
    Outcome outcome = user.explore("--seed 1", "Bugs.java lockOrder");
    assertStatus(outcome, 66);
    assertThat(outcome.stderr())
        .contains("waits for the monitor of a java.lang.Object in Bugs.LOCK, which");
  }
}
