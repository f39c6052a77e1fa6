package dev.redflag.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Races that begin after their sites have become hot, at the thresholds that users have. */
class HotSitesIT {
  private static final String EAGER = "-Dredflag.test.eagerHotSites=true";

  private static final List<String> RACY =
      List.of(
          "Field",
          "NewList",
          "LockedList",
          "NewArray",
          "ReadMostly",
          "SharedTable",
          "FormerOwner",
          "FoldedChunk",
          "Recurring",
          "Collected",
          "ListUnderOtherLock",
          "ArrayUnderOtherLock",
          "MapValue",
          "OldArray",
          "RevisitedArray",
          "ReadOfOwnWrites",
          "Buckets",
          "LastWriter",
          "ShortTasks",
          "ShortThreads",
          "KeptInUse");

  /** Each object is left alone for long, but is among the first ones of its thread. */
  private static final List<String> OLD = List.of("OldList", "OldArrayUnderOtherLock");

  private static final List<String> RACE_FREE =
      List.of(
          "OtherObject",
          "Halves",
          "Divided",
          "Interleaved",
          "HandOver",
          "Hashes",
          "Shards",
          "AppendOnlyLog",
          "OnlyRead");

  @TempDir static Path directory;

  @BeforeAll
  static void compile() throws IOException {
    Path source = directory.resolve("LateRaces.java");
    try (InputStream in = HotSitesIT.class.getResourceAsStream("/hot/LateRaces.java")) {
      Files.copy(in, source);
    }
    Path turns = Files.writeString(directory.resolve("Turns.java"), RandomProgram.TURNS);
    Path classes = directory.resolve("classes");
    Javac.compile(Jdk.oldest(), List.of(source, turns), classes, "-nowarn");
    RandomProgram.pack(classes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"classes", "library.jar"})
  void eachRaceIsProvedAndNoOtherIsReported(String classPath) throws IOException {
    Map<String, Findings.Finding> found =
        run(ForkedJvm.of(Jdk.running()), classPath, concat(racy(), RACE_FREE)).findings();

    assertProved(found, racy());
    for (String name : List.of("Field", "NewList", "NewArray")) {
      assertThat(found.get(name).accesses())
          .as("both stack traces of a thread that started late, in %s", name)
          .allSatisfy(access -> assertThat(access.stack()).anyMatch(f -> f.contains("lambda$run")));
    }
    assertThat(found.get("OldList").accesses().get(1).stack().get(0)).contains("OldList.note");
    assertThat(found.get("LastWriter").accesses().get(1).stack().get(0)).contains(".rate");
  }

  /** At these thresholds, even a thread's first object has cells. */
  @Test
  void youngObjectsKeepTheirHistories() throws IOException {
    ForkedJvm jvm = ForkedJvm.of(Jdk.running()).option(EAGER);
    assertProved(run(jvm, "library.jar", concat(racy(), RACE_FREE)).findings(), racy());
  }

  @Test
  @Tag("full")
  void withoutTheRulesEachRaceIsProvedUnderTheSameId() throws IOException {
    Map<String, Findings.Finding> exact =
        run(ForkedJvm.of(Jdk.running()), "library.jar", racy(), "prune=no-hot-sites").findings();
    Map<String, Findings.Finding> hot =
        run(ForkedJvm.of(Jdk.running()), "library.jar", racy()).findings();

    assertProved(exact, racy());
    for (String name : racy()) {
      assertThat(hot.get(name).id()).as(name).isEqualTo(exact.get(name).id());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"prune=on", "prune=no-hot-sites"})
  void theAgentsOwnWorkOrdersNoThreads(String option) throws IOException {
    List<String> cases = List.of("BusyBetween");
    assertProved(run(ForkedJvm.of(Jdk.running()), "classes", cases, option).findings(), cases);
  }

  @Test
  void noSiteOfTheProjectBecomesHot() throws IOException {
    Result result =
        run(
            ForkedJvm.of(Jdk.running()).option(EAGER),
            "classes",
            List.of("Field", "NewArray"),
            "stats=true");

    assertProved(result.findings(), List.of("Field", "NewArray"));
    assertThat(result.console()).contains("sites that became hot: 0");
  }

  @Test
  void aHistoryOutlivesItsCells() throws IOException {
    Result result =
        run(
            ForkedJvm.of(Jdk.running()).option(EAGER),
            "library.jar",
            List.of("OldList"),
            "stats=true");

    assertProved(result.findings(), List.of("OldList"));
    assertThat(result.console()).containsPattern("young objects whose cells were reused: [1-9]");
  }

  @Test
  void busyChunksGetPermitsAndFreshOnesAreFolded() throws IOException {
    List<String> cases = List.of("SharedTable", "FormerOwner", "FoldedChunk");
    Result result = run(ForkedJvm.of(Jdk.running()), "library.jar", cases, "stats=true");

    assertProved(result.findings(), cases);
    assertThat(result.console())
        .containsPattern("accesses under a cached permit: [1-9]\\d{4}")
        .containsPattern("chunks of long arrays folded: [1-9]");
  }

  @Test
  void anObjectThatLivesLongMovesToTheTable() throws IOException {
    Result result =
        run(ForkedJvm.of(Jdk.running()), "library.jar", List.of("LongLived"), "stats=true");

    assertProved(result.findings(), List.of("LongLived"));
    assertThat(result.console()).containsPattern("young objects moved to a table: [1-9]");
  }

  static Stream<Arguments> jvms() {
    List<Arguments> jvms = new ArrayList<>();
    for (Jdk jdk : Jdk.all()) {
      for (String collector : List.of("Serial", "Parallel", "G1", "Z", "Shenandoah")) {
        String flag = "-XX:+Use" + collector + "GC";
        jvms.add(Arguments.of(jdk, List.of(flag)));
        if (jdk.feature() >= 25) {
          jvms.add(Arguments.of(jdk, List.of(flag, "-XX:+UseCompactObjectHeaders")));
        }
      }
    }
    return jvms.stream();
  }

  @ParameterizedTest
  @MethodSource("jvms")
  @Tag("full")
  void cellsWorkWithEveryCollectorAndHeader(Jdk jdk, List<String> flags) throws IOException {
    String[] options = flags.toArray(String[]::new);
    assumeTrue(ForkedJvm.of(jdk).option(options).run("-version").status() == 0);
    List<String> racy =
        concat(
            OLD,
            List.of(
                "Collected",
                "LongLived",
                "SharedTable",
                "FormerOwner",
                "LockedList",
                "ListUnderOtherLock",
                "ArrayUnderOtherLock"));
    ForkedJvm jvm = ForkedJvm.of(jdk).option(options).option(EAGER);

    Result result = run(jvm, "library.jar", concat(racy, List.of("Hashes")), "stats=true");

    assertProved(result.findings(), racy);
    assertThat(result.console()).containsPattern("young objects moved to a table: [1-9]");
  }

  @Test
  @Tag("full")
  void aJvmWithOtherHashesDoesWithoutCells() throws IOException {
    ForkedJvm jvm =
        ForkedJvm.of(Jdk.running())
            .option(EAGER, "-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=3");

    assertProved(run(jvm, "library.jar", List.of("OldList")).findings(), List.of("OldList"));
  }

  private static void assertProved(Map<String, Findings.Finding> found, List<String> cases) {
    assertThat(found.keySet()).containsExactlyInAnyOrderElementsOf(cases);
    found.forEach((name, race) -> assertThat(race.confidence()).as(name).isEqualTo("proved"));
  }

  private static List<String> racy() {
    return concat(RACY, OLD);
  }

  private static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /** The one finding of each case that has one, and the console. */
  private record Result(Map<String, Findings.Finding> findings, String console) {}

  private static Result run(ForkedJvm jvm, String classPath, List<String> cases, String... options)
      throws IOException {
    Path json = Files.createTempDirectory(directory, "run").resolve("findings.json");
    List<String> all = concat(List.of(options), List.of("json=" + json));
    Outcome outcome =
        jvm.agent(ForkedJvm.agentJar(), all.toArray(String[]::new))
            .classPath(directory.resolve(classPath))
            .run("hot.LateRaces", cases.toArray(String[]::new));
    assertThat(outcome.stdout()).as(outcome.stderr()).isEqualTo("done" + System.lineSeparator());
    Map<String, Findings.Finding> found = new TreeMap<>();
    for (Findings.Finding finding : Findings.read(json).findings()) {
      String frame = finding.accesses().get(0).stack().get(0);
      String name = frame.replaceAll("hot\\.LateRaces\\$(\\w+)\\..*", "$1");
      assertThat(found.put(name, finding)).as("a second finding in %s", name).isNull();
    }
    return new Result(found, outcome.stderr());
  }
}
