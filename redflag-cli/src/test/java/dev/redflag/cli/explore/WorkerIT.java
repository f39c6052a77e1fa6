package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.ExploredTest.Stopped;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingId;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests are explored in worker JVMs, which neither harm other tests nor give a wrong verdict. */
@Tag("oldest")
class WorkerIT {
  @TempDir static Path classes;
  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    String classPath = classes + File.pathSeparator + Exploring.junit();
    Exploring.compile(Jdk.oldest(), "programs", classes, classPath);
    Exploring.compile(Jdk.oldest(), "tests", classes, classPath);
  }

  static List<Jdk> jdks() {
    return Jdk.all();
  }

  private Exploring user() {
    return new Exploring(Jdk.running(), directory, classes);
  }

  private Outcome assertStatus(int status, String options, String classNames) {
    Outcome outcome = user().test(options, classNames);
    assertThat(outcome.status()).as(outcome.stdout() + outcome.stderr()).isEqualTo(status);
    return outcome;
  }

  private Failure onlyFailure() throws IOException {
    assertThat(user().run().failures()).hasSize(1);
    return user().run().failures().get(0);
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void aFailureFailsItsTestAndOnlyItsOutputIsShown(Jdk jdk) throws IOException {
    Exploring user = new Exploring(jdk, directory, classes);
    Outcome outcome = user.test("--report out", "Samples$Noisy");
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
    assertThat(outcome.stdout())
        .contains("passes() SUCCESSFUL", "fails() FAILED", "seesItsOwnClass() SUCCESSFUL")
        .containsOnlyOnce("NOISE");
    assertThat(outcome.stderr()).contains("explored 2 of 2 tests", "in 1 JVM");
    assertThat(onlyFailure().output()).containsExactly("NOISE with a count of 1");
    assertThat(onlyFailure().replayable()).isTrue();
    assertThat(user.tests())
        .extracting(ExploredTest::stopped)
        .containsExactlyInAnyOrder(Stopped.FAILURE, Stopped.NOTHING_NEW);
    assertThat(directory.resolve("out/index.html"))
        .content()
        .contains("Samples$Noisy#passes", "no new schedules");

    Outcome replayed = user.test("--replay=" + onlyFailure().schedule(), "Samples$Noisy");
    assertThat(replayed.stdout())
        .contains("NOISE with a count of 1", "fails() FAILED", "passes() SKIPPED");
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({
    "'', ClockLeakTest ThreadLeakTest, 2",
    "'', BackwardsClockTest DuplicateRandomTest Samples$SharedPool, 4",
    "'', -Dfixed=true Samples$LeftBehind, 1"
  })
  void correctTestsPassUnderControl(String options, String classNames, int explored)
      throws IOException {
    assertStatus(0, options, classNames);
    assertThat(user().run().failures()).isEmpty();
    assertThat(user().tests())
        .hasSize(explored)
        .allMatch(test -> test.isExplored() && test.uncontrolled() == 0);
  }

  @Tag("full")
  @Test
  void timersOfOtherTestsCauseNoFailureBeyondTheMarginOfAShortTimeout() throws IOException {
    assertStatus(0, "--explore", "BusyTimerTest LeftoverTimerTest");
    assertThat(user().run().failures())
        .allMatch(
            failure ->
                failure.isOnlyLate()
                    && failure.margin().millis() == 800
                    && failure.test().startsWith("LeftoverTimerTest#b_shortTimeoutFires"));
    assertThat(user().tests())
        .hasSize(7)
        .allMatch(test -> test.isExplored() && test.uncontrolled() == 0);
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({
    "HeartbeatDeadlockTest, 1, in a deadlock",
    "HiddenByStateTest, 2, but was",
    "Samples$LeftBehind, 1, blocked for good",
    "NotExploredTest NotExploredTest$OfInterface NotExploredTest$Factory, 4, but was: <1>"
  })
  void noFailureIsMissed(String classNames, int count, String message) throws IOException {
    Outcome outcome = assertStatus(66, "--schedules 500 --seed 1", classNames);
    assertThat(outcome.stdout()).doesNotContain("SUCCESSFUL");
    assertThat(user().run().failures())
        .hasSize(count)
        .allMatch(f -> f.replayable() && f.message().contains(message));
  }

  @Tag("full")
  @ParameterizedTest
  @MethodSource("jdks")
  void virtualThreadsCountAsASecondThread(Jdk jdk, @TempDir Path newer) throws IOException {
    assumeTrue(jdk.feature() >= 21);
    for (String name : List.of("programs", "tests", "tests21")) {
      Exploring.compile(jdk, name, newer, newer + File.pathSeparator + Exploring.junit());
    }
    Exploring user = new Exploring(jdk, directory, newer);
    Outcome outcome = user.test("--explore --seed 1", "VirtualSuiteTest");
    assertThat(user.run().failures())
        .as(outcome.stderr())
        .extracting(Failure::test)
        .containsExactlyInAnyOrder("VirtualSuiteTest#a_virtual", "VirtualSuiteTest#b_virtual");
    // The ordinary run of such a test may lose its update too.
    assertThat(user.tests()).noneMatch(test -> test.has(Reason.Cause.NO_SECOND_THREAD));
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({"'', Samples$FifthRun", "--explore, Samples$SpuriousInTest"})
  void aSuspectedFailureNeitherFailsNorEntersABaseline(String options, String className)
      throws IOException {
    assertThat(assertStatus(0, options, className).stderr())
        .contains("SUSPECTED FAILURE", "1 suspected");
    assertThat(onlyFailure().suspected()).isTrue();
    user().redflag("baseline", "known.txt", "run.json");
    assertThat(directory.resolve("known.txt")).content().doesNotContain(onlyFailure().id());
  }

  @Tag("full")
  @Test
  void hangsHaveTheirOwnIdsAndTheFormerIdCoversThemAll() throws IOException {
    assertStatus(66, "", "Samples$TwoHangs");
    String transfers = onlyFailure().id();
    Files.writeString(directory.resolve("one.txt"), "Finding " + transfers + "\n");
    assertStatus(66, "--baseline one.txt", "-Daudits=true Samples$TwoHangs");
    assertThat(onlyFailure().id()).isNotEqualTo(transfers);

    String former = FindingId.hash("Samples$TwoHangs#hangs", "hang", "");
    Files.writeString(directory.resolve("former.txt"), "Finding " + former + "\n");
    assertThat(
            assertStatus(0, "--baseline former.txt --schedules 20 --seed 1", "Samples$TwoHangs")
                .stdout())
        .contains("SUCCESSFUL");
    assertThat(onlyFailure().suppressed()).isTrue();
  }

  @Tag("full")
  @Test
  void aWorkerThatHangsIsKilledAndReplaced() throws IOException {
    Outcome outcome = assertStatus(0, "--schedules 5 --for 4s", "Samples$Harmful");
    assertThat(outcome.stderr())
        .contains("explored 1 of 2 tests", "a_blocksForGood was not explored: no schedule ended");
  }

  @Tag("full")
  @Test
  @DisabledOnOs(OS.WINDOWS)
  void aWorkerThatDiesIsNamedAndReplaced() throws IOException {
    assertThat(assertStatus(66, "--schedules 200 --seed 1", "Samples$KillsItsWorker").stderr())
        .contains("was cut off: its JVM ended with status 137");
    assertThat(onlyFailure().replayable()).isTrue();
  }

  @Tag("full")
  @Test
  void anInternalErrorInAWorkerMakesTheRunIncomplete() {
    assertThat(assertStatus(70, "", "Samples$BreaksItsWorker").stderr())
        .contains("an exploration failed", "an internal error occurred");
  }

  @Tag("full")
  @Test
  void aSetUpThatFailsInTheWorkerIsNamed() throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    Outcome outcome = assertStatus(0, "", "-Dport=" + port + " Samples$FixedPort");
    assertThat(outcome.stderr())
        .contains("explored 0 of 1 tests", "failed in a worker JVM (java.net.BindException");
  }

  @Tag("full")
  @Test
  void aFailedSetUpNamesItsRootCause() {
    assertThat(assertStatus(0, "", "Samples$WrapsItsCause").stderr())
        .contains("no context, caused by java.lang.Exception: locked file");
  }

  @Tag("full")
  @Test
  @Tag("gate")
  void aRaceInAWorkerFailsItsTestAndIsStored() throws IOException {
    Outcome outcome = user().test("--schedules 10 --session run.session", "Samples$RareRace");
    assertThat(outcome.stdout()).contains("races() FAILED", "Data race on Samples$RareRace.count");
    user().redflag("report", "--json", "run.json", "run.session");
    Finding race = user().run().findings().get(0);
    assertThat(race.context().tests()).containsExactly("Samples$RareRace#races");
    assertThat(user().run().exploration().raceSchedules()).containsKey(race.id());
  }

  @Tag("full")
  @Test
  void anotherDetectorRunsAMarkedTestOnceAndSaysSo() {
    assertThat(assertStatus(0, "--mode fast", "BackwardsClockTest").stderr())
        .contains("tests with @Explore run only once");
  }
}
