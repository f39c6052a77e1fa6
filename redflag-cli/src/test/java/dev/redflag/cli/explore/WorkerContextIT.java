package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.run.Notice;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A schedule is blamed only if it is the cause, and a worker leaves the test JVM's things alone.
 */
@Tag("full")
class WorkerContextIT {
  /** The listener and the set-up methods append to this file, which a repetition may not do. */
  private static final String WITH_LOG = "--allowed-paths events.log ";

  @TempDir static Path classes;
  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    Exploring.compile(Jdk.running(), "context", classes, Exploring.junit());
    Path services = Files.createDirectories(classes.resolve("META-INF/services"));
    Files.writeString(
        services.resolve("org.junit.platform.launcher.TestExecutionListener"),
        "Contexts$Reporter\n");
  }

  private Exploring user() {
    return new Exploring(Jdk.running(), directory, classes);
  }

  private Outcome assertStatus(int status, String options, String arguments) {
    Outcome outcome = user().test(options, arguments);
    assertThat(outcome.status()).as(outcome.stdout() + outcome.stderr()).isEqualTo(status);
    return outcome;
  }

  @Test
  void aWorkerGetsTheEarlierTestsAndTheParameters() throws IOException {
    assertStatus(0, "--seed 1 --schedules 40", "venue=hall Contexts$Ordered");
    assertThat(user().tests()).singleElement().matches(test -> test.schedules() == 40);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWorkerRunsNoTearDownAndNoListener(boolean parallel) throws IOException {
    String prefix = "junit.jupiter.execution.parallel.";
    assertStatus(
        0,
        "",
        prefix
            + "enabled="
            + parallel
            + " "
            + prefix
            + "mode.default=concurrent Contexts$Fixture Contexts$FailingSetUp");
    assertThat(user().tests()).filteredOn(ExploredTest::isExplored).hasSize(3);
    assertThat(Files.readAllLines(directory.resolve("events.log")))
        .contains("tear-down", "inner tear-down", "extension", "watcher", "listener")
        .noneMatch(line -> line.startsWith("worker"));
  }

  @Test
  void aTestThatNeedsAnotherClassPassesAndIsNotExplored() throws IOException {
    Outcome outcome = assertStatus(0, "", "Contexts$Provider Contexts$NeedsProvider");
    assertThat(outcome.stdout())
        .contains("asserts() SUCCESSFUL", "waits() SUCCESSFUL", "failsOnlyOnce() SUCCESSFUL");
    assertThat(user().tests())
        .hasSize(3)
        .allMatch(test -> test.reason().text().startsWith("it passes only in the test JVM"));
    assertThat(user().run().failures()).isEmpty();
  }

  @Test
  void aTestThatAlsoFailsOrDeadlocksInTheTestJvmFails() throws IOException {
    assertThat(assertStatus(66, "", "Contexts$NeverPasses").stdout())
        .contains("asserts() FAILED", "deadlocks() FAILED");
    assertThat(user().run().failures())
        .allMatch(f -> f.fails() && f.replayable())
        .extracting(Failure::kind)
        .containsExactlyInAnyOrder(Failure.Kind.EXCEPTION, Failure.Kind.HANG);
  }

  @Test
  void theInvocationThatFailedIsBlamed() throws IOException {
    assertThat(assertStatus(66, "--seed 1 --schedules 50", "Contexts$Variants").stdout())
        .contains("case 1 SUCCESSFUL", "case 2 FAILED", "token SUCCESSFUL");
    assertThat(user().tests()).hasSize(3).allMatch(ExploredTest::isExplored);
  }

  @Test
  void oneBaselineLineCoversAllVariantsAndAReplayRunsOnlyOne() throws IOException {
    Outcome outcome = assertStatus(66, "--seed 1 --schedules 50", "Contexts$Seats");
    List<Failure> failures = user().run().failures();
    assertThat(failures)
        .extracting(f -> f.names().displayName())
        .containsExactly("stalls", "circle");
    assertThat(outcome.stderr())
        .contains(
            "Redflag: under one schedule of Contexts$Seats#sells[2] (circle)",
            "Replay: redflag run --replay ");
    user().redflag("baseline", "known.txt", "run.json");
    assertThat(Files.readAllLines(directory.resolve("known.txt")))
        .filteredOn(line -> line.startsWith("Finding"))
        .hasSize(1);

    String areas = "-Dareas=balcony,box,circle ";
    assertThat(
            assertStatus(66, "--replay=" + failures.get(1).schedule(), areas + "Contexts$Seats")
                .stdout())
        .contains("RAN circle")
        .doesNotContain("RAN b");
    // An ordinary run may lose its update too, so only the failed schedules are compared.
    user().test("--seed 2 --schedules 50 --baseline known.txt", "-Dareas=balcony Contexts$Seats");
    assertThat(user().run().failures()).singleElement().matches(Failure::suppressed);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void noPropertyIsStoredAndNoLocaleIsNeeded() throws IOException {
    Path arguments =
        Files.writeString(
            directory.resolve("jvm.txt"),
            "-Ddb.password=open-sesame -Dauthor=Jos\u00e9 -Duser.name=Jos\u00e9");
    Outcome outcome =
        user()
            .redflag(
                "run",
                "--",
                "env",
                "LC_ALL=C",
                Jdk.running().java().toString(),
                "-XX:TieredStopAtLevel=1",
                "@" + arguments,
                "-cp",
                classes + File.pathSeparator + Exploring.junit(),
                "RunTests",
                "Contexts$Secret");
    assertThat(outcome.stderr()).contains("explored 1 of 1 tests", "no failure");
    assertThat(outcome.status()).isZero();
  }

  @Test
  void threadsOfEarlierTestsCountOnlyIfATestUsesThem() {
    assertThat(assertStatus(0, "", "-Dreporter=true Company").stderr())
        .contains("3 of 6 tests used a second thread");
  }

  @Test
  void theThreadsOfATestThatRunsBesideDoNotCount() {
    String prefix = "junit.jupiter.execution.parallel.";
    assertThat(
            assertStatus(
                    0,
                    "",
                    prefix + "enabled=true " + prefix + "mode.default=concurrent Company$Beside")
                .stderr())
        .contains("1 of 2 tests used a second thread");
  }

  @Test
  void aTestThatFailsOrdinarilyIsExploredAndCalledFlaky() throws IOException {
    Outcome outcome = user().test("--explore --seed 1", "LeftOut$FailsOrdinarily");
    assertThat(outcome.stdout()).contains("flaky() FAILED");
    assertThat(outcome.stderr())
        .contains("#flaky failed when it was repeated, and is flaky", "other schedules pass")
        .doesNotContain("DisabledUnderRedflag");
    assertThat(user().run().failures()).singleElement().matches(Failure::replayable);
  }

  @Test
  void aTestThatAlwaysFailsIsNotCalledFlaky() throws IOException {
    Outcome outcome = user().test("--explore --seed 1", "LeftOut$AlwaysFails");
    assertThat(outcome.stdout()).contains("broken() FAILED");
    assertThat(outcome.stderr()).contains("under every schedule").doesNotContain("flaky");
    assertThat(user().run().failures()).isEmpty();
  }

  @Test
  void earlierTestsRunAgainOnlyIfNeededAndNotExcluded() throws IOException {
    assertThat(assertStatus(0, "--explore", "OrderedStepsTest").stderr())
        .contains("explored 1 of 3 tests");
    assertThat(user().test(WITH_LOG, "LeftOut$Steps").stderr())
        .contains("d_counts failed after a worker JVM had repeated earlier tests");
    assertThat(Files.readAllLines(directory.resolve("events.log")))
        .contains("worker row")
        .doesNotContain("worker excluded");
  }

  @Test
  void aTestThatMayChangeTheUsersDataNeverRunsWithoutTheEarlierOnes() throws IOException {
    assertStatus(0, WITH_LOG + "--explore --schedules 3", "LeftOut$Scratch");
    assertThat(Files.readAllLines(directory.resolve("events.log")))
        .contains("worker scratch")
        .doesNotContain("worker real");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void theCommandExploreTakesTheOptionsThatTheGuardAdvises() throws IOException {
    Path log = Files.createFile(directory.resolve("events.log"));
    Path build =
        Files.writeString(
            directory.resolve("mvnw"),
            "#!/bin/sh\nexec '%s' -cp '%s:%s' RunTests 'LeftOut$Scratch'\n"
                .formatted(Jdk.running().java(), classes, Exploring.junit()));
    assertThat(build.toFile().setExecutable(true)).isTrue();
    String advised = "--allowed-paths=" + log.toRealPath();

    assertThat(user().redflag("explore", "--schedules=3", "./mvnw").stderr()).contains(advised);
    assertThat(Files.readAllLines(log)).doesNotContain("worker scratch");

    Outcome allowed =
        user().redflag("explore", "--schedules=3", advised, "--allowed-hosts=db:5432", "./mvnw");
    assertThat(allowed.status()).as(allowed.stderr()).isZero();
    assertThat(Files.readAllLines(log)).contains("worker scratch");
  }

  @Test
  void aClassThatNoWorkerCanSetUpIsExploredInPlace() throws IOException {
    assertThat(assertStatus(0, "--seed 1 --for 1m", "-Dfixed=true LeftOut$OnlyOnce").stderr())
        .contains("add --in-place", "option 'for' had no effect");
    assertThat(
            assertStatus(
                    0, WITH_LOG + "--in-place --seed 7 --for 1m", "-Dfixed=true LeftOut$OnlyOnce")
                .stderr())
        .contains("explored 1 of 1 tests", "20 schedules", "with seed 7");
    assertThat(
            assertStatus(66, WITH_LOG + "--explore --in-place --seed 1", "LeftOut$OnlyOnce")
                .stdout())
        .contains(
            "a_correct() SUCCESSFUL",
            "c_sequential() SUCCESSFUL",
            "d_skips() ABORTED",
            "e_unrepeatable() SUCCESSFUL");
    assertThat(user().run().openFailures())
        .extracting(Failure::test)
        .containsExactly("LeftOut$OnlyOnce#b_racy");
    assertThat(
            assertStatus(
                    66,
                    WITH_LOG + "--replay=" + user().run().failures().get(0).schedule(),
                    "LeftOut$OnlyOnce")
                .stdout())
        .contains("b_racy() FAILED");
  }

  @Test
  void classesWithACachedApplicationShareAWorker() throws IOException {
    String names =
        "First Racy TornDown Next Disturbed Plain".replaceAll("\\w+", "Applications\\$$0");
    Outcome outcome = assertStatus(66, WITH_LOG + "--explore --schedules 5", names);

    assertThat(outcome.stdout()).doesNotContain("FAILED");
    assertThat(user().run().findings())
        .flatExtracting(finding -> finding.context().tests())
        .containsOnly("Applications$Racy#runs");
    assertThat(user().tests()).hasSize(6).allMatch(ExploredTest::isExplored);
    assertThat(Files.readAllLines(directory.resolve("events.log")))
        .filteredOn(line -> !line.equals("listener"))
        .containsExactly(
            "First",
            "First Racy",
            "First Racy TornDown",
            "Next",
            "Next Disturbed",
            "Disturbed",
            "Plain");
  }

  @Test
  void aTotalThatIsTooShortForAnyTestIsNamedAsTheCause() {
    assertThat(assertStatus(69, "--explore --total 1s", "LeftOut$NeverReady").stderr())
        .contains("the total time ended before any test was explored");
  }

  @Test
  void anExcludedTestStillRuns() throws IOException {
    Outcome outcome =
        assertStatus(0, "--explore --not-explored *Excluded#byPat*", "Contexts$Excluded");
    assertThat(outcome.stdout()).contains("byItsClass() SUCCESSFUL", "byPattern() SUCCESSFUL");
    assertThat(user().tests())
        .filteredOn(ExploredTest::isExplored)
        .extracting(ExploredTest::test)
        .containsExactly("Contexts$Excluded#marked");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void aKilledRunLeavesItsFailureInAnIncompleteReport() throws IOException {
    assertThat(assertStatus(137, "--seed 1 --schedules 50", "Contexts$Killed").stderr())
        .contains("under one schedule of Contexts$Killed#a_fails");
    assertThat(user().run().openFailures()).hasSize(1);
    assertThat(user().run().notices()).anyMatch(notice -> notice.kind() == Notice.Kind.INCOMPLETE);
  }
}
