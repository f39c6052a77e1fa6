package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.json.JsonInput;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code redflag deep}, in a network namespace whose loopback device has a second address. */
@Tag("full")
class DeepIT {
  private static final Path SOURCES = Path.of("src/test/resources/deep").toAbsolutePath();
  private static final Path COMMAND = Path.of("target/redflag-cli.jar").toAbsolutePath();
  private static final String WITH_ADDRESS =
      "PATH=$PATH:/usr/sbin:/sbin; ip address replace 192.0.2.1/32 dev lo && exec \"$@\"";

  @TempDir static Path target;
  @TempDir Path directory;

  private static String classPath() throws IOException {
    return String.join(
        File.pathSeparator,
        target.resolve("classes").toString(),
        target.resolve("test-classes").toString(),
        FrameworkJars.of("junit6", "h2"));
  }

  @BeforeAll
  static void compile() throws IOException {
    // A printed command keeps the name of a script, but not the text of one.
    Path script =
        Files.writeString(
            target.resolve("with-address"),
            "#!/bin/sh\nexport REDFLAG_ALLOWED_PATHS=calls.txt\n" + WITH_ADDRESS);
    assertThat(script.toFile().setExecutable(true)).isTrue();
    compile("Shop.java", "classes");
    compile("ShopTests.java", "test-classes");
  }

  private static void compile(String file, String output) throws IOException {
    Path classes = Files.createDirectory(target.resolve(output));
    List<Path> files = List.of(SOURCES.resolve(file));
    Javac.compile(Jdk.running(), files, classes, "-g", "-nowarn", "-proc:none", "-cp", classPath());
  }

  private Outcome redflag(String start, String... testClasses) throws IOException {
    List<String> words = new ArrayList<>(List.of(start.split(" ", -1)));
    words.addAll(
        List.of("--", target.resolve("with-address").toString(), Jdk.running().java().toString()));
    words.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", classPath()));
    words.addAll(List.of("org.junit.platform.console.ConsoleLauncher", "execute"));
    for (String name : testClasses) {
      words.add("--select-class=shop.ShopTests$" + name);
    }
    return redflag(words);
  }

  /** Lets a shell split each printed command, and runs it. */
  private List<Outcome> pasteRepeats(Outcome deep) throws IOException {
    List<Outcome> outcomes = new ArrayList<>();
    for (String line :
        deep.stderr().lines().filter(each -> each.contains("Repeat: redflag ")).toList()) {
      Process shell =
          new ProcessBuilder("sh", "-c", "printf '%s\\n' " + line.split("Repeat: redflag ", 2)[1])
              .start();
      outcomes.add(
          redflag(
              new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                  .lines()
                  .toList()));
    }
    return outcomes;
  }

  private Outcome redflag(List<String> words) throws IOException {
    return ForkedJvm.of(Jdk.running())
        .in(directory)
        .isolated()
        .within(Duration.ofMinutes(6))
        .option("-XX:TieredStopAtLevel=1", "-jar")
        .run(COMMAND.toString(), words.toArray(new String[0]));
  }

  private Run report() throws IOException {
    return JsonInput.read(directory.resolve("redflag-report/redflag.json"));
  }

  private List<String> calls() throws IOException {
    return Files.readAllLines(directory.resolve("calls.txt"));
  }

  @Test
  @Tag("gate")
  void eachStepAddsItsBugToOneAnswer() throws IOException {
    Outcome outcome = redflag("deep --seed 1 --allowed-hosts db.test", "Years", "Sales", "Rentals");

    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
    assertThat(outcome.stderr())
        .startsWith("Redflag: this run repeats the tests that pass. A repetition changes only")
        .containsSubsequence("step 1 of 5", "step 2", "step 3", "step 4", "step 5 of 5", " left.")
        .containsPattern("The scan read \\d+ classes")
        .containsSubsequence(
            "1. Harm shown: shop.ShopTests$Sales#sellsOnce",
            "Repeat: redflag run --allowed-hosts=db.test --replay=",
            "2. Harm shown: shop.Shop$Lockers.rent on the table rental",
            "Repeat: redflag run --allowed-hosts=db.test --rows --",
            "3. Proved race: shop.Shop.FORMAT",
            "at shop.Shop.year(Shop.java:18)",
            "Repeat: redflag run --allowed-hosts=db.test --twins --")
        .doesNotContain("  4. ", "WARNING: DATA RACE");
    assertThat(report().failures()).hasSize(1);
    assertThat(report().rowRaces()).hasSize(1);
    assertThat(report().findings()).anyMatch(finding -> !finding.isInDependency());
    List<Outcome> repeats = pasteRepeats(outcome);
    assertThat(repeats).extracting(Outcome::status).containsExactly(66, 66, 66);
    assertThat(repeats.get(0).stderr()).contains("sellsOnce").doesNotContain("RACE");
    assertThat(repeats.get(1).stderr()).contains("RACE ON ROWS").doesNotContain("DATA RACE");
    assertThat(repeats.get(2).stderr()).contains("Shared through: shop.Shop.FORMAT");
  }

  @Test
  void aRepeatRunsNoOtherTestAndFailsWithoutItsOwn() throws IOException {
    Outcome outcome = redflag("deep", "Years", "Mail");
    assertThat(pasteRepeats(outcome)).extracting(Outcome::status).containsExactly(66);
    assertThat(calls()).containsExactly("sends");
    Outcome stale = redflag("run --repeat=shop.Renamed/test", "Years");
    assertThat(stale.status()).isEqualTo(69);
    assertThat(stale.stderr()).contains("no test of this command ran");
    // The command has an ordinary run of its own, and its step leaves the test out again.
    Outcome guarded = redflag("run --repeat=all --twins", "Mail");
    assertThat(guarded.stderr()).contains("Not repeated", "192.0.2.1");
    assertThat(calls()).containsExactly("sends", "sends");
  }

  @Test
  void requestsInTurnAreNotExplored() throws IOException {
    // No JVM starts in this time, so the answer names every planned test.
    Outcome outcome = redflag("deep --total 1s --twins=false", "Requests");
    assertThat(outcome.stderr())
        .contains("The ordinary run had 4 tests, of which 4 may be repeated.")
        .containsPattern(
            "Exploration did not reach 3 of 3 tests.*#atOnce, .*#fromAnotherThread, .*#withATask");
  }

  @Test
  void aClassThatNoWorkerCanSetUpIsExploredInPlace() throws IOException {
    Outcome outcome = redflag("deep --seed 1 --twins=false", "SalesOnAFixedPort");
    assertThat(outcome.stderr())
        .contains(
            "Exploration finished 1 of 1 test.",
            "1. Suspected: shop.ShopTests$SalesOnAFixedPort#sellsOnce",
            "No new JVM has confirmed this failure");
    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    assertThat(outcome.stderr()).containsPattern("Repeat: redflag run --explore .*--in-place");
  }

  @Test
  void aDeadlockOfAGuessedSharingNamesItsMethodsAndDoesNotFail() throws IOException {
    Outcome outcome = redflag("deep", "Stocking");
    assertThat(outcome.stderr())
        .containsSubsequence(
            "1. Suspected: ",
            "The locks are taken in shop.Shop$Stock.put, shop.Shop$Stock.take.",
            "threadSafe=shop.Shop$Stock")
        .doesNotContainPattern("No test shared.*Stock");
    assertThat(outcome.status()).as(outcome.stderr()).isZero();
  }

  @Test
  void aDeadlockOfTheOrdinaryRunEndsItsJvmAndIsTheAnswer() throws IOException {
    Outcome outcome = redflag("deep --twins=false", "Hanging");
    assertThat(outcome.stderr())
        .containsSubsequence("WARNING: DEADLOCK", "ending this JVM", "1. Harm shown: ")
        .doesNotContain("raise the timeout", "skip themselves");
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
  }

  @Test
  void theTotalIsNotSpentOnAnApplicationThatNeverStopsInPlace() throws IOException {
    Outcome outcome = redflag("deep --seed 1 --total 10h --twins=false", "NeverStopping");
    assertThat(calls()).filteredOn("stop"::equals).hasSize(3);
    assertThat(outcome.stderr()).contains("Exploration finished 1 of 1 test.", "1. Suspected: ");
    assertThat(outcome.status()).as(outcome.stderr()).isZero();
  }

  @Test
  void aWorkerThatDiesBreaksItsStep() throws IOException {
    Outcome outcome = redflag("deep --twins=false", "Crashing");
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(70);
    assertThat(outcome.stderr())
        .contains("The step exploration broke", "its JVM ended with status");
  }

  @Test
  void theTotalStopsATestThatHangsAndRunsItsTearDown() throws IOException {
    Outcome outcome = redflag("deep --total 15s --twins=false", "Stuck");
    assertThat(outcome.stderr())
        .containsPattern(
            "Redflag stopped it at .*Stuck.waits\\(ShopTests.java:\\d+\\): ShopTests.Stuck#waits");
    assertThat(calls()).containsExactly("waits", "tear-down", "waits", "tear-down");
  }

  @Test
  @Tag("gate")
  void aTestThatLeavesTheMachineOrFailsRunsOnce() throws IOException {
    Outcome outcome = redflag("deep --not-repeated *#isExcluded --explore=false", "Effects");

    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    assertThat(calls())
        .containsOnlyOnce(
            "connects",
            "usesAKeptConnection",
            "usesAChannel",
            "usesAnAsynchronousChannel",
            "sendsADatagram",
            "startsAProcess",
            "fails",
            "isExcluded")
        .filteredOn("staysLocal"::equals)
        .hasSizeGreaterThan(1);
    assertThat(outcome.stderr())
        .containsPattern(
            "outside loopback.* Not repeated: .*#connects, .*#sendsADatagram, .*#usesAKeptConnection")
        .contains("If its contents may change, add --allowed-hosts=192.0.2.1.");
    assertThat(report().notices().stream().map(Notice::text).collect(Collectors.joining()))
        .contains(
            "@Twins or @Explore. Not repeated: shop.ShopTests$Effects#startsAProcess.",
            "they failed in the ordinary run: shop.ShopTests$Effects#fails.",
            "not-repeated names them: shop.ShopTests$Effects#isExcluded.",
            "no rehearsals, because no repeatable test uses a database.");
  }

  @Test
  @Tag("gate")
  void aMistypedExclusionRepeatsNothing() throws IOException {
    Outcome outcome = redflag("deep --allowed-hosts 192.0.2.* --not-twinned *Mial", "Mail");

    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(70);
    assertThat(outcome.stderr()).contains("'*Mial'", "Nothing was repeated");
    assertThat(calls()).hasSize(1);
  }

  @Test
  void anAllowedHostSeesRepeatedCalls() throws IOException {
    Outcome outcome = redflag("deep --allowed-hosts 192.0.2.*", "Mail");

    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    assertThat(calls()).hasSizeGreaterThan(1);
  }

  @Test
  void aRepetitionCannotReachAHostThatTheOrdinaryRunDidNotUse() throws IOException {
    Outcome outcome = redflag("deep", "LateMail", "Quiet");
    assertThat(calls()).containsOnly("tries").hasSizeGreaterThan(1);
    assertThat(outcome.stderr()).contains("1 test uses 192.0.2.1, which is outside loopback.");
    assertThat(outcome.status()).as(outcome.stderr()).isZero();
  }

  @Test
  void theTotalEndsATestThatWouldNeverEnd() throws IOException {
    Outcome outcome = redflag("deep --total 10s", "Endless");

    assertThat(outcome.stderr()).containsPattern("Twins (left out 1|did not reach 1 of 1) test");
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(70);
  }

  /** Waits until a test logs {@code stop PID}, and signals that process. */
  private boolean stopOnRequest(WatchService files) throws IOException, InterruptedException {
    while (true) {
      WatchKey key = files.take();
      boolean hasLogged =
          key.pollEvents().stream().anyMatch(event -> Path.of("calls.txt").equals(event.context()));
      key.reset();
      for (String call : hasLogged ? calls() : List.<String>of()) {
        if (call.startsWith("stop ")) {
          long pid = Long.parseLong(call.substring("stop ".length()));
          return ProcessHandle.of(pid).orElseThrow().destroy();
        }
      }
    }
  }

  @Test
  void anInterruptedRunKeepsWhatItHasFoundAndDoesNotPass() throws IOException {
    Outcome outcome;
    try (WatchService files = directory.getFileSystem().newWatchService()) {
      directory.register(files, StandardWatchEventKinds.ENTRY_MODIFY);
      new Thread(new FutureTask<>(() -> stopOnRequest(files))).start();
      outcome = redflag("deep", "Rentals", "Impatient");
    }

    assertThat(outcome.status()).as(outcome.stderr()).isNotZero();
    assertThat(report().rowRaces()).hasSize(1);
    assertThat(report().notices())
        .filteredOn(notice -> notice.kind() == Notice.Kind.INCOMPLETE)
        .anyMatch(notice -> notice.text().contains("before its last step was complete"));
  }

  @Test
  void anOrdinaryRunsBaselineAlsoAcceptsTheResultsOfTheSteps() throws IOException {
    Files.writeString(directory.resolve("known.txt"), "Object shop.Shop.FORMAT\n");

    Outcome outcome = redflag("deep --baseline known.txt", "Years");

    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    assertThat(report().findings()).isNotEmpty().allMatch(finding -> finding.suppressed());
  }
}
