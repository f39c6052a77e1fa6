package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.explore.ExploredTest.Stopped;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.testkit.jvm.Javac;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Each kind of bug is found, explained and replayed, and correct programs pass. */
@Tag("full")
class KindsOfBugIT {
  @TempDir static Path classes;
  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    Exploring.compile(Jdk.oldest(), "programs", classes, classes.toString());
  }

  static List<Jdk> jdks() {
    return Jdk.all();
  }

  private Exploring user() {
    return new Exploring(Jdk.running(), directory, classes);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DeadlockWithHeartbeat timer    | in a deadlock                            | ''
          DeadlockWithHeartbeat acceptor | in a deadlock                            | ''
          Endless lockCycle              | waits for a ReentrantLock #1, which      | ''
          Endless spin                   | a loop never ends                        | ''
          Endless livelock               | a loop never ends                        | ''
          Endless countingPoll           | a loop never ends                        | ''
          Endless lostSignal             | only periodic tasks still run            | ''
          MainThrowsWithHandler          | lost update                              | ''
          SpuriousWakeUp                 | a spurious wake-up of Object.wait        | spurious-wakeup
          ParkOnce                       | a spurious wake-up of LockSupport.park   | spurious-wakeup
          AwaitOnce untimed              | a spurious wake-up of Condition.await    | spurious-wakeup
          AwaitOnce timed                | a spurious wake-up of Condition.await    | spurious-wakeup
          AwaitOnce nanos                | wake-up of Condition.awaitNanos          | spurious-wakeup
          AwaitOnce until                | wake-up of Condition.awaitUntil          | spurious-wakeup
          ClassInitDeadlock              | waits for the initialization of          | ''
          InitCycle                      | into a holder class                      | ''
          InitializerAndLock             | the initialization of InitializerAndLock | ''
          InsideTheMap                   | the guest has vanished                   | ''
          StreamAndLock                  | the monitor of a StreamAndLock           | ''
          MethodRefs ref                 | calls Queue.add                          | ''
          MethodRefs subinterface        | Jobs.add                                 | ''
          FindsThese reflection          | calls Method.invoke                      | ''
          Indirect handle                | calls MethodHandle.invoke                | ''
          Indirect compute               | lost update                              | ''
          Indirect pipe                  | announced too early                      | ''
          FileCheck                      | calls Files.exists                       | ''
          HttpCoupon                     | calls Set.contains                       | ''
          Polls                          | thread "job" is 20 ms late at Polls      | stall
          HashOrder                      | unlucky order                            | ''
          ManyThreads                    | half a write                             | ''
          """)
  void aBugFailsAgainInANewJvm(String program, String text, String need) throws IOException {
    Outcome found = user().explore("--seed 1", program);
    assertThat(found.status()).as(found.stderr()).isEqualTo(66);
    assertThat(found.stderr()).contains(text);
    Failure failure = user().run().failures().get(0);
    assertThat(failure.replayable()).as(found.stderr()).isTrue();
    assertThat(String.join(",", failure.needs())).isEqualTo(need);
    for (int left = Integer.getInteger("redflag.explore.replays", 0); left > 0; left--) {
      user().explore("--replay=" + failure.schedule(), program);
      assertThat(user().run().failures()).extracting(Failure::id).containsExactly(failure.id());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "SocketTimeout, 3",
    "ElapsedOutside select, 3",
    "ElapsedOutside queue, 3",
    "CalendarClock, 3",
    "SlowHolder, 20",
    "Endless pingPong, 12",
    "Endless longButFinite, 2",
    "ParkOnce fixed, 100",
    "AwaitOnce untimed fixed, 100",
    "AwaitOnce timed fixed, 100",
    "AwaitOnce until fixed, 100",
    "InitCycle fixed, 50",
    "InitializerAndLock fixed, 50",
    "InsideTheMap fixed, 100",
    "StreamAndLock fixed, 50",
    "Indirect pipe fixed, 50",
    "FileCheck fixed, 50"
  })
  void aCorrectProgramPassesUnderControl(String program, int schedules) throws IOException {
    Outcome outcome = user().explore("--seed 1 --schedules " + schedules, program);
    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    assertThat(user().run().failures()).isEmpty();
    assertThat(user().tests())
        .singleElement()
        .matches(t -> t.schedules() == schedules && t.uncontrolled() == 0);
  }

  @ParameterizedTest
  @CsvSource({"AwaitOnce nanos fixed, 1000", "Polls fixed, 1000", "Polls sleep, 20"})
  void aProgramWithAShortWaitPassesAndGetsItsMargin(String program, long millis)
      throws IOException {
    Outcome outcome = user().explore("--seed 1 --schedules 100", program);
    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    assertThat(user().run().failures())
        .singleElement()
        .matches(failure -> failure.suspected() && failure.margin().millis() == millis);
    assertThat(user().tests())
        .singleElement()
        .matches(t -> t.schedules() == 100 && t.uncontrolled() == 0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ElapsedOutside process",
        "GcWakeUp finalize",
        "GcWakeUp poll",
        "GcWakeUp cleaner"
      })
  void whatWakesAThreadFromOutsideIsAwaited(String program) throws IOException {
    Outcome outcome = user().explore("--seed 1 --schedules 5", program);
    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    assertThat(user().run().failures()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void socketsOnLoopbackAreControlled(Jdk jdk) throws IOException {
    Exploring user = new Exploring(jdk, directory, classes);
    Outcome outcome = user.explore("--seed 1 --schedules 30", "HttpCoupon fixed");
    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    assertThat(outcome.stderr()).doesNotContain("blocking I/O");
    assertThat(user.run().exploration().distinct()).isGreaterThan(10);
  }

  @Test
  void everyScheduleReadsTheSameInput() throws Exception {
    Path input = Files.writeString(directory.resolve("input"), "a\nb\n");
    String java = Jdk.running().java().toString();
    Process process =
        new ProcessBuilder(
                java,
                "-jar",
                Exploring.JAR,
                "explore",
                "--seed",
                "2",
                "--json",
                "run.json",
                "--",
                java,
                "-cp",
                classes.toString(),
                "ReadsStdin")
            .directory(directory.toFile())
            .redirectInput(input.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile())
            .start();
    assertThat(process.waitFor()).isEqualTo(66);
    assertThat(user().run().failures()).singleElement().matches(Failure::replayable);
  }

  @Test
  void aClassThatIsTooLargeForSchedulingPointsIsNamed() throws IOException {
    String source =
        "public class Huge { static volatile int n; static void count() {"
            + "n++;".repeat(6_000)
            + "} public static void main(String[] args) {} }";
    Path file = Files.writeString(directory.resolve("Huge.java"), source);
    Javac.compile(Jdk.running(), List.of(file), directory);

    Outcome outcome =
        new Exploring(Jdk.running(), directory, directory).explore("--schedules 1", "Huge");

    assertThat(outcome.stderr()).contains("Huge has no scheduling points");
  }

  @Test
  void aSearchStopsWhenNothingIsNew() throws IOException {
    Outcome outcome = user().explore("--seed 1", "Polls sleep");
    assertThat(outcome.stderr()).contains("the search stopped early");
    assertThat(user().tests())
        .singleElement()
        .matches(t -> t.stopped() == Stopped.NOTHING_NEW && t.schedules() < 100);
  }
}
