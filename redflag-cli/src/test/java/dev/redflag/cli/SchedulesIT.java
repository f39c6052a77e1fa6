package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Finding.Confidence;
import dev.redflag.analysis.finding.Findings;
import dev.redflag.analysis.finding.ScheduleFindings;
import dev.redflag.report.binary.SessionReader;
import dev.redflag.report.json.JsonInput;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Prediction, deadlocks, atomicity and confirmation, as a user runs them. */
class SchedulesIT {
  private static final String PROGRAMS = Path.of("target/test-classes").toAbsolutePath().toString();

  @TempDir Path directory;

  static List<Jdk> jdks() {
    return Jdk.all();
  }

  private String file(String name) {
    return directory.resolve(name).toString();
  }

  private static Outcome redflag(String... arguments) {
    return ForkedJvm.of(Jdk.running())
        .option("-XX:TieredStopAtLevel=1", "-jar")
        .run("target/redflag-cli.jar", arguments);
  }

  private static Outcome launch(Jdk jdk, List<String> arguments, String... program) {
    return redflag(
        Stream.of(
                arguments,
                List.of("--", jdk.java().toString(), "-XX:TieredStopAtLevel=1", "-cp", PROGRAMS),
                List.of(program))
            .flatMap(List::stream)
            .toArray(String[]::new));
  }

  private List<Finding> findings(String name) throws IOException {
    return JsonInput.read(directory.resolve(name)).findings();
  }

  private static List<String> grades(List<Finding> findings) {
    return findings.stream()
        .map(
            f ->
                (f.kind().isRace() ? f.variable() : ScheduleFindings.name(f))
                        .replaceAll("programs\\.[\\w$]+\\.", "")
                    + " "
                    + f.confidence())
        .toList();
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void onlyRacesWithAWitnessArePredicted(Jdk jdk) throws IOException {
    Outcome run =
        launch(
            jdk,
            List.of(
                "run",
                "--predict",
                "--excludes",
                "*$Excluded",
                "--record",
                file("trace"),
                "--json",
                file("live.json")),
            "programs.LockOrdered");
    assertThat(run.status()).as(run.stderr()).isEqualTo(66);
    assertThat(run.stderr()).contains("Confidence: predicted", "Witness:", "took it first");
    assertThat(grades(findings("live.json")))
        .containsExactlyInAnyOrder(
            "predictedMonitor PREDICTED",
            "predictedLock PREDICTED",
            "suspectedFlag SUSPECTED",
            "suspectedLogger SUSPECTED",
            "suspectedList SUSPECTED",
            "suspectedUnmodelled SUSPECTED",
            "suspectedReference SUSPECTED",
            "suspectedOutsideLock SUSPECTED",
            "suspectedExcluded SUSPECTED",
            "suspectedJdkMonitor SUSPECTED");

    Files.writeString(directory.resolve("known"), "Field *.predicted*\n");
    Outcome replay =
        redflag(
            "replay",
            "--predict",
            "--suppressions",
            file("known"),
            "--json",
            file("replay.json"),
            file("trace"));
    assertThat(replay.status()).as(replay.stderr()).isZero();
    assertThat(grades(findings("replay.json")))
        .containsExactlyInAnyOrderElementsOf(grades(findings("live.json")));
  }

  @Test
  @Tag("full")
  void aTraceWithoutUnobservedCodePredictsNothing() throws IOException {
    launch(Jdk.running(), List.of("run", "--record", file("trace")), "programs.LockOrdered");
    Outcome replay = redflag("replay", "--predict", "--json", file("replay.json"), file("trace"));
    assertThat(replay.stderr()).contains("Record it with --predict.");
    assertThat(findings("replay.json"))
        .isNotEmpty()
        .allMatch(f -> f.confidence() == Confidence.SUSPECTED);
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void inversionsArePossibleUnlessAFilterRulesThemOut(Jdk jdk) throws IOException {
    Outcome run =
        launch(
            jdk, List.of("run", "--deadlocks", "--json", file("live.json")), "programs.LockOrders");
    assertThat(run.status()).as(run.stderr()).isEqualTo(66);
    assertThat(grades(findings("live.json")))
        .containsExactlyInAnyOrder(
            "possibleMonitors POSSIBLE", "possibleRing POSSIBLE", "possibleLocks POSSIBLE");
  }

  @Test
  @Tag("full")
  @Tag("gate")
  void predictionProvesInversionsLiveAndInReplay() throws IOException {
    launch(
        Jdk.running(),
        List.of(
            "run",
            "--deadlocks",
            "--predict",
            "--record",
            file("trace"),
            "--json",
            file("live.json")),
        "programs.LockOrders");
    assertThat(grades(findings("live.json")))
        .containsExactlyInAnyOrder(
            "possibleMonitors PROVED", "possibleRing PROVED", "possibleLocks PROVED");
    assertThat(
            redflag("replay", "--deadlocks", "--json", file("replay.json"), file("trace")).status())
        .isEqualTo(66);
    assertThat(findings("replay.json").stream().map(f -> f.id() + f.confidence()))
        .containsExactlyInAnyOrderElementsOf(
            findings("live.json").stream().map(f -> f.id() + f.confidence()).toList());
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void aDeadlockIsReportedWhileTheProgramHangs(Jdk jdk) throws IOException {
    Outcome run =
        launch(
            jdk,
            List.of(
                "run", "--deadlocks", "--session", file("session"), "--json", file("live.json")),
            "programs.Deadlocked",
            file("session"));
    assertThat(run.status()).as(run.stderr()).isEqualTo(66);
    assertThat(run.stderr()).contains("WARNING: DEADLOCK", "The deadlock occurred");
    assertThat(grades(findings("live.json")))
        .containsExactlyInAnyOrder(
            "deposit PROVED", "viaBlocks PROVED", "viaLocks PROVED", "viaUpgrade PROVED");
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void aDeadlockOfClassInitializersIsReportedAndASlowOneIsNot(Jdk jdk) throws IOException {
    Outcome run =
        launch(
            jdk,
            List.of(
                "run", "--deadlocks", "--session", file("session"), "--json", file("live.json")),
            "programs.Initializers",
            file("session"));

    assertThat(run.status()).as(run.stderr()).isEqualTo(66);
    assertThat(findings("live.json"))
        .allMatch(f -> f.confidence() == Confidence.PROVED && f.fix().contains("holder class"))
        .map(f -> f.variable().replace("the initialization of programs.Initializers$", ""))
        .containsExactlyInAnyOrder(
            "Dot, Shape",
            "Left, Right",
            "programs.Initializers.REGISTRY, Driver",
            "Joiner, the result of a task",
            "Loader, the result of a task");
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void checkThenActNeedsADependentActAndAConflictingUpdate(Jdk jdk) throws IOException {
    Outcome run =
        launch(
            jdk,
            List.of("run", "--atomicity", "--json", file("live.json")),
            "programs.ChecksThenActs");
    assertThat(run.status()).as(run.stderr()).isEqualTo(66);
    assertThat(run.stderr()).contains("putIfAbsent", "compareAndSet", "idempotent-cache-fill");
    assertThat(grades(findings("live.json")))
        .containsExactlyInAnyOrder(
            "wrongPut POSSIBLE",
            "wrongCount POSSIBLE",
            "wrongRemove POSSIBLE",
            "wrongIndex POSSIBLE",
            "wrongSet POSSIBLE",
            "cacheFill POSSIBLE")
        .endsWith("cacheFill POSSIBLE");
  }

  @Test
  @Tag("full")
  void confirmForcesWhatIsRealAndNothingElse() throws IOException {
    launch(
        Jdk.running(),
        List.of("run", "--predict", "--deadlocks", "--json", file("found.json")),
        "programs.Forceable");
    assertThat(grades(findings("found.json"))).contains("limit SUSPECTED", "handedOver SUSPECTED");
    List<String> arguments =
        new ArrayList<>(List.of("confirm", "--delay", "3000", file("found.json")));
    findings("found.json").forEach(f -> arguments.add(f.id()));

    Outcome confirm = launch(Jdk.running(), arguments, "programs.Forceable");

    assertThat(confirm.status()).as(confirm.stdout() + confirm.stderr()).isEqualTo(66);
    assertThat(confirm.stdout())
        .contains(
            "the outcome was the same",
            "throws java.lang.IllegalStateException: stale limit",
            "not observed together under the scheduler",
            "the threads hang",
            "2 of 3 findings confirmed")
        .doesNotContain("in real time");
    // JSON lists races and deadlocks separately, so they are ranked together again.
    assertThat(grades(Findings.merge(findings("found.json"))))
        .containsExactlyInAnyOrder("limit PROVED", "nest PROVED", "handedOver SUSPECTED")
        .endsWith("handedOver SUSPECTED");
  }

  @ParameterizedTest
  @Tag("full")
  @CsvSource({
    "'', 2000, under the scheduler; the outcome differed: thread \"main\" exits with status 1",
    "late, 2000, under the scheduler; the outcome differed",
    "socket, 2000, under the scheduler; the outcome differed",
    "process, 30000, in real time; the outcome differed: exit status 1 instead of 0"
  })
  void confirmForcesALostUpdateAndKeepsTheSessionFormat(String variant, String delay, String result)
      throws IOException {
    launch(
        Jdk.running(),
        List.of("run", "--atomicity", "--session", file("session")),
        "programs.LostUpdate");

    Outcome confirm =
        launch(
            Jdk.running(),
            List.of("confirm", "--delay", delay, file("session")),
            "programs.LostUpdate",
            variant);

    assertThat(confirm.status()).as(confirm.stdout() + confirm.stderr()).isEqualTo(66);
    assertThat(confirm.stdout()).contains(result, "confirmed and harmful");
    assertThat(confirm.stdout())
        .contains("order 1, the other thread's ", "order 2, the checking thread's ");
    assertThat(grades(SessionReader.read(directory.resolve("session")).run().findings()))
        .containsExactly("increment PROVED");
  }
}
