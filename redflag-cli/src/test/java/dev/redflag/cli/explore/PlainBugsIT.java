package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.redflag.analysis.finding.Failure;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exploration passes no bug that needs a pool's worker, a growing map, a circle or a carrier. */
@Tag("full")
class PlainBugsIT {
  @TempDir static Path classes;
  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    Exploring.compile(Jdk.oldest(), "search", classes, classes.toString());
  }

  static List<Jdk> jdks() {
    return Jdk.all();
  }

  private Exploring user(Jdk jdk) {
    return new Exploring(jdk, directory, classes);
  }

  private static Failure assertFails(Exploring user, String program, String... texts)
      throws IOException {
    Outcome outcome = user.explore("--seed 1", "-ea " + program);
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
    assertThat(outcome.stderr()).contains(texts);
    assertThat(user.run().openFailures())
        .as(outcome.stderr())
        .singleElement()
        .matches(Failure::replayable);
    return user.run().openFailures().get(0);
  }

  private static void assertPasses(Exploring user, int schedules, String program)
      throws IOException {
    Outcome outcome = user.explore("--seed 1 --schedules " + schedules, "-ea " + program);
    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    assertThat(user.run().failures()).as(outcome.stderr()).isEmpty();
  }

  @Test
  void aReaderFallsIntoABriefStateOfALongRunningWriter() throws IOException {
    assertFails(user(Jdk.running()), "BriefState", "ArrayIndexOutOfBoundsException");
  }

  @Test
  void aJoinUnderANeededMonitorIsADeadlockAndNoMatterOfTime() throws IOException {
    Failure failure =
        assertFails(
            user(Jdk.running()),
            "JoinUnderLock",
            "blocked in a deadlock",
            "Fix: release the lock before the join");
    assertThat(failure.margin()).isNull();
  }

  @Test
  void aWaitThatOnlyATimeoutOfHoursEndsIsASuspectedHang() throws IOException {
    Exploring user = user(Jdk.running());
    assertThat(user.explore("--schedules 5", "LongWait").status()).isZero();
    assertThat(user.run().failures())
        .singleElement()
        .matches(hang -> hang.suspected() && hang.kind() == Failure.Kind.HANG);
    assertPasses(user, 5, "LongWait sleeps");
  }

  @Test
  void aSearchThatAnInitializerUsesUpNamesItAndAsksForTime() throws IOException {
    Outcome outcome = user(Jdk.running()).explore("--for 4s", "EndlessInitializer");
    assertThat(outcome.status()).isEqualTo(69);
    assertThat(outcome.stderr())
        .contains("class initializer of EndlessInitializer$Table", "a longer limit")
        .doesNotContain("needs a main class");
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void aParallelStreamLosesAnUpdate(Jdk jdk) throws IOException {
    assertFails(user(jdk), "ParallelSum", "Variable: ParallelSum.sum");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"collect", "setAll", "invokeAll", "commonPool", "executor", "futures", "map"})
  void everyHandOverShowsItsRace(String how) {
    for (Jdk jdk : jdks()) {
      // With two processors, newer JDKs run these tasks in turn on the common pool's only worker.
      boolean needsTwoWorkers =
          jdk.feature() > 17 && List.of("commonPool", "futures").contains(how);
      for (int processors = needsTwoWorkers ? 3 : 2; processors <= 3; processors++) {
        String program = "-XX:ActiveProcessorCount=" + processors + " HandOvers " + how;
        assertThat(user(jdk).explore("--seed 1 --schedules 50", program).stderr())
            .as("%s with %d processors", jdk, processors)
            .contains("Variable: HandOvers.count");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "EndlessProbe, a loop never ends",
    "Circles links, a loop never ends",
    "Circles field, a loop never ends",
    "Circles plain, a loop never ends",
    "Circles wrap, a loop never ends",
    "GrowingMap 14, a bin of a ConcurrentHashMap"
  })
  void aHangIsFound(String program, String text) throws IOException {
    assertFails(user(Jdk.running()), program, text);
  }

  @ParameterizedTest
  @CsvSource({
    "ParallelSum fixed, 30",
    "EndlessProbe fixed, 50",
    "Circles finite, 2",
    "GrowingMap 8, 50",
    "PauseBlamed fixed, 50"
  })
  void aCorrectProgramPasses(String program, int schedules) throws IOException {
    assertPasses(user(Jdk.running()), schedules, program);
  }

  @ParameterizedTest
  @MethodSource("jdks")
  @EnabledOnOs(OS.LINUX)
  void aFullBacklogStaysUnderControl(Jdk jdk) throws IOException {
    assertPasses(user(jdk), 20, "FullBacklog cancel");
    assertThat(user(jdk).tests()).singleElement().matches(test -> test.uncontrolled() == 0);
  }

  @Test
  void aSpuriousWakeUpIsNotBlamedIfAShortStallSuffices() throws IOException {
    assertThat(
            assertFails(user(Jdk.running()), "PauseBlamed", "2 ms late", "one atomic step").needs())
        .containsExactly("early-timeout");
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void virtualThreadsRunOutOfCarriersAsOnTheirJdk(Jdk jdk, @TempDir Path newer) throws IOException {
    assumeTrue(jdk.feature() >= 21 && jdk.feature() <= 25);
    Exploring.compile(jdk, "search21", newer, newer.toString());
    Exploring user = new Exploring(jdk, directory, newer);
    String two = "-XX:ActiveProcessorCount=2 ";
    assertFails(
        user,
        two + "NoCarrierLeft",
        "waits for a free carrier",
        "pinned because it runs a class initializer");
    assertPasses(user, 50, two + "NoCarrierLeft fixed");
    assertPasses(user, 50, "-Djdk.virtualThreadScheduler.parallelism=3 PinnedByMonitors");
    String small = "-Djdk.virtualThreadScheduler.maxPoolSize=2 ";
    assertPasses(user, 50, two + "FewSeats");
    if (jdk.feature() < 24) {
      assertFails(user, two + "PinnedByMonitors", "pinned because it holds a monitor");
      assertFails(user, small + "FewSeats", "waits for a free carrier", "is pinned by that wait");
    } else {
      assertPasses(user, 50, small + "FewSeats");
      assertPasses(user, 50, two + "PinnedByMonitors");
    }
  }
}
