package dev.redflag.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Small programs that use native memory, native transports, mocks or unusual JVM settings. */
@Tag("full")
class ScenariosIT {
  private static final Path SOURCES = Path.of("src/drivers/scenarios");
  private static final List<Path> JARS = new ArrayList<>();

  @TempDir static Path classes;
  @TempDir Path directory;

  /** The outcome of a run, and its unsuppressed findings as "confidence variable". */
  private record Result(Outcome outcome, List<String> findings) {}

  @BeforeAll
  static void compile() throws IOException {
    JARS.addAll(files(Path.of("target/libraries/scenarios"), ".jar"));
    JARS.addAll(files(Path.of("target/libraries/mockito"), ".jar"));
    String path = JARS.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    Javac.compile(Jdk.running(), files(SOURCES, ".java"), classes, "-cp", path);
  }

  private static List<Path> files(Path directory, String suffix) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(file -> file.toString().endsWith(suffix)).toList();
    }
  }

  private Result run(ForkedJvm jvm, String options, String command) {
    Path json = directory.resolve("findings.json");
    List<String> words = List.of(command.split(" "));
    Outcome outcome =
        jvm.agent(ForkedJvm.agentJar(), "json=" + json + options)
            .classPath(classes, directory)
            .classPath(JARS.toArray(new Path[0]))
            .run(words.get(0), words.subList(1, words.size()).toArray(new String[0]));
    assertThat(outcome.stderr()).doesNotContain("internal error", "had no effect", "failed with");
    return new Result(
        outcome,
        Findings.read(json).findings().stream()
            .filter(finding -> !finding.suppressed())
            .map(finding -> finding.confidence() + " " + finding.variable())
            .distinct()
            .toList());
  }

  private Result run(String command) {
    return run(ForkedJvm.of(Jdk.running()), "", command);
  }

  @ParameterizedTest
  @CsvSource({
    "late, Fix: finish the object before you publish it",
    "flag, Fix: make the field volatile.",
    "fixture, Fix: this Causes object is shared between threads",
    "180, same-value-write",
    "200, torn-value"
  })
  void theAdviceFitsTheCause(String argument, String expected) {
    assertThat(run("Causes " + argument).outcome().stderr()).contains(expected);
  }

  private static void check(Result result, String expected) {
    if (expected == null) {
      assertThat(result.outcome().status()).as(result.outcome().stderr()).isZero();
    }
    assertThat(result.findings())
        .as(result.outcome().stderr())
        .isEqualTo(expected == null ? List.of() : List.of(expected));
  }

  @ParameterizedTest
  @CsvSource({
    "Turnstile,",
    "RawFlag direct,",
    "OffHeapSignal fixed,",
    "OffHeapSignal, proved OffHeapSignal$Quote.price",
    "StubWhileRunning fixed,",
    "StubWhileRunning calls-first, proved StubWhileRunning$Settings$MockitoMock",
    "StubWhileRunning stubs-first, proved StubWhileRunning$Settings$MockitoMock",
    "StubAfterCall fixed,"
  })
  void aProgramHasItsVerdict(String command, String expected) {
    check(run(command), expected);
  }

  @Test
  void aStubbingRacesWithAnEarlierCallAtTheProgramsLines() {
    Result result = run("StubAfterCall");

    check(result, "proved StubAfterCall$Clock$MockitoMock");
    assertThat(result.outcome().stderr())
        .contains(
            "at StubAfterCall.main(", "at StubAfterCall.lambda$main$0(", "stub the mock before")
        .doesNotContain("at org.mockito", "Dependency:");
  }

  @ParameterizedTest
  @CsvSource({
    "EpollReply,",
    "EpollPair tcp,",
    "EpollPair late, proved EpollPair.request",
    "EpollPair udp, suspected EpollPair.request"
  })
  void nettysNativeTransportIsModelled(String command, String expected) {
    assumeThat(System.getProperty("os.name") + System.getProperty("os.arch"))
        .isEqualTo("Linuxamd64");
    Result result = run(command);

    check(result, expected);
    if (command.endsWith("udp")) {
      assertThat(result.outcome().stderr())
          .containsPattern("native I/O from \\S+\\.send\\w+ to \\S+\\.recv");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "signal,",
    "atomic,",
    "apart,",
    "native, proved java.lang.foreign.MemorySegment",
    "heap, proved int[]"
  })
  void memorySegmentsOrderAndRace(String use, String expected) {
    List<Jdk> jdks = Jdk.all().stream().filter(jdk -> jdk.feature() >= 22).toList();
    assumeThat(jdks).isNotEmpty();
    Javac.compile(jdks.get(0), List.of(SOURCES.resolve("jdk25/SegmentUses.java")), directory);

    check(run(ForkedJvm.of(jdks.get(0)), "", "SegmentUses " + use), expected);
  }

  /** Runs a program of the directory {@code jdk25}. */
  private Result runOnJdk25(String command) {
    List<Jdk> jdks = Jdk.all().stream().filter(jdk -> jdk.feature() >= 25).toList();
    assumeThat(jdks).isNotEmpty();
    Path source = SOURCES.resolve("jdk25/" + command.split(" ", -1)[0] + ".java");
    Javac.compile(jdks.get(0), List.of(source), directory);
    return run(ForkedJvm.of(jdks.get(0)), "", command);
  }

  @ParameterizedTest
  @CsvSource({"native inside, 15", "heap inside, 15", "native outside, 0", "heap outside, 0"})
  void aBulkOperationOfASegmentAccessesExactlyItsBytes(String arguments, int races) {
    Outcome outcome = runOnJdk25("BulkSegments " + arguments).outcome();

    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    assertThat(Findings.read(directory.resolve("findings.json")).findings())
        .as(outcome.stderr())
        .hasSize(races);
  }

  @ParameterizedTest
  @CsvSource({
    "wide, proved EarlyWrites$Wide.total",
    "branch, proved EarlyWrites$Named.name",
    "unwritten,",
    "published,"
  })
  void aWriteBeforeTheSuperclassConstructorCountsWhereItIsMade(String use, String expected) {
    check(runOnJdk25("EarlyWrites " + use), expected);
  }

  @ParameterizedTest
  @CsvSource({
    "monitors platform, true",
    "monitors virtual, true",
    "locks platform, true",
    "locks virtual, true",
    "chain platform, false",
    "chain virtual, false"
  })
  void aJvmThatEndsInADeadlockReportsItWithoutAnOption(String arguments, boolean isDeadlock) {
    Result result = runOnJdk25("EndsDeadlocked " + arguments);

    assertThat(result.outcome().status()).as(result.outcome().stderr()).isZero();
    assertThat(result.findings()).isEmpty();
    assertThat(result.outcome().stderr().contains("The deadlock occurred")).isEqualTo(isDeadlock);
  }

  @Test
  void aCheckThatOverflowsTheStackIsCountedAndDoesNotHideALaterRace() throws IOException {
    Result result = run(ForkedJvm.of(Jdk.running()).option("-Xint"), "", "Overflows");

    assertThat(Files.readString(directory.resolve("findings.json")))
        .contains("because the check overflowed the stack");
    check(result, "proved Overflows.value");
  }

  @ParameterizedTest
  @CsvSource({
    "default, Sandboxed fixed,",
    "default, Sandboxed, proved Sandboxed.visits",
    "allow, LateSandbox, proved LateSandbox$Visits.count"
  })
  void aSecurityManagerRestrictsOnlyTheProgram(String setting, String command, String expected) {
    assumeThat(Jdk.running().feature()).isLessThan(24);
    ForkedJvm jvm = ForkedJvm.of(Jdk.running()).option("-Djava.security.manager=" + setting);
    Result result = run(jvm, "", command);

    check(result, expected);
    if (setting.equals("allow")) {
      assertThat(result.outcome().stdout()).contains("still refused");
    }
  }

  @Test
  void theFinalReportIsWrittenBeforeAHalt() throws IOException {
    check(run(ForkedJvm.of(Jdk.running()), ",deadlocks", "HaltedDeadlock"), null);

    run(ForkedJvm.of(Jdk.running()), ",deadlocks", "HaltedDeadlock now");
    assertThat(Files.readString(directory.resolve("findings.json")))
        .contains("lock-order-inversion");
  }

  @Test
  void aRecompiledClassIsCheckedAlthoughItsNeighborIsCached() throws IOException {
    String reader = Files.readString(SOURCES.resolve("p/Reader.java"));
    for (String version : List.of("v1", "v2")) {
      Path changed =
          Files.writeString(directory.resolve("Reader.java"), reader.replace("v1", version));
      Javac.compile(Jdk.running(), List.of(SOURCES.resolve("p/Main.java"), changed), directory);

      check(
          run(ForkedJvm.of(Jdk.running()), ",cacheDir=" + directory.resolve("cache"), "p.Main"),
          "proved java.util.concurrent.atomic.AtomicInteger");
    }
  }
}
