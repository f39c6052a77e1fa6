package dev.redflag.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import dev.redflag.testkit.jvm.TestClassPath;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Races that begin after their sites have become hot, at the thresholds that users have. */
class HotSitesIT {
  private static final List<String> EXACT =
      List.of(
          "Field",
          "NewList",
          "LockedList",
          "NewArray",
          "ReadMostly",
          "Recurring",
          "Collected",
          "ListUnderOtherLock");
  private static final List<String> COARSE =
      List.of(
          "OldList",
          "MapValue",
          "OldArray",
          "OldArrayUnderOtherLock",
          "RevisitedArray",
          "ReadOfOwnWrites");
  private static final List<String> RACE_FREE =
      List.of("OtherObject", "Halves", "Divided", "Interleaved", "HandOver", "Hashes");

  @TempDir static Path directory;

  @BeforeAll
  static void compile() throws IOException {
    Path source = directory.resolve("LateRaces.java");
    try (InputStream in = HotSitesIT.class.getResourceAsStream("/hot/LateRaces.java")) {
      Files.copy(in, source);
    }
    Path turns = Files.writeString(directory.resolve("Turns.java"), RandomProgram.TURNS);
    Path classes = directory.resolve("classes");
    Javac.compile(Jdk.running(), List.of(source, turns), classes, "-nowarn");
    String jar = directory.resolve("library.jar").toString();
    ToolProvider.findFirst("jar")
        .orElseThrow()
        .run(System.out, System.err, "cf", jar, "-C", classes.toString(), ".");
  }

  @ParameterizedTest
  @ValueSource(strings = {"classes", "library.jar"})
  void noRaceIsLostAndNoneIsInvented(String classPath) throws IOException {
    List<String> cases = Stream.of(EXACT, COARSE, RACE_FREE).flatMap(List::stream).toList();

    Map<String, Findings.Finding> found = run(ForkedJvm.of(Jdk.running()), classPath, cases, "on");

    assertThat(found.keySet()).containsExactlyInAnyOrderElementsOf(racy());
    EXACT.forEach(name -> assertThat(found.get(name).confidence()).as(name).isEqualTo("proved"));
    COARSE.forEach(
        name -> assertThat(found.get(name).confidence()).as(name).isEqualTo("suspected"));
    for (String name : List.of("Field", "NewList", "NewArray")) {
      assertThat(found.get(name).accesses())
          .as("both stack traces of a thread that started late, in %s", name)
          .allSatisfy(access -> assertThat(access.stack()).anyMatch(f -> f.contains("lambda$run")));
    }
    assertThat(found.get("OldList").accesses().get(1).stack().get(0)).contains("OldList.note");
  }

  @Test
  @Tag("full")
  void withoutTheRulesEachRaceIsProvedUnderTheSameId() throws IOException {
    ForkedJvm jvm = ForkedJvm.of(Jdk.running());
    Map<String, Findings.Finding> exact = run(jvm, "library.jar", racy(), "no-hot-sites");
    Map<String, Findings.Finding> hot =
        run(ForkedJvm.of(Jdk.running()), "library.jar", racy(), "on");

    for (String name : racy()) {
      assertThat(exact.get(name).confidence()).as(name).isEqualTo("proved");
      assertThat(hot.get(name).id()).as(name).isEqualTo(exact.get(name).id());
    }
  }

  @ParameterizedTest
  @CsvSource({"90000, 1, proved", "110000, 1, suspected", "110000, 2, proved"})
  void aSiteOfTheProjectIsHotOnlyInTheTestThatHeatedIt(
      String executions, String tests, String confidence) throws IOException {
    Path json = Files.createTempDirectory(directory, "run").resolve("findings.json");

    ForkedJvm.of(Jdk.running())
        .agent(ForkedJvm.agentJar(), "json=" + json)
        .classPath(TestClassPath.withJunit())
        .run("programs.HotTests", executions, tests);

    assertThat(Findings.read(json).findings())
        .extracting(Findings.Finding::variable, Findings.Finding::confidence)
        .containsExactly(tuple("int[]", confidence));
  }

  @Test
  void aCoarseAccessIsShownWithoutAnElementOrAValue() {
    assertThat(
            ForkedJvm.of(Jdk.running())
                .agent(ForkedJvm.agentJar(), "")
                .classPath(TestClassPath.withJunit())
                .run("programs.HotTests", "110000", "1")
                .stderr())
        .containsPattern(
            "Previous \\w+ of some element of the same int\\[] by thread \"[^\"]+\", (holding|locks)");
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

  /** The suspicion of {@code OldList} shows that the JVM has young cells. */
  @ParameterizedTest
  @MethodSource("jvms")
  @Tag("full")
  void cellsWorkWithEveryCollectorAndHeader(Jdk jdk, List<String> flags) throws IOException {
    String[] options = flags.toArray(String[]::new);
    assumeTrue(ForkedJvm.of(jdk).option(options).run("-version").status() == 0);
    List<String> cases = List.of("Hashes", "Collected", "LockedList", "OldList");

    Map<String, Findings.Finding> found =
        run(ForkedJvm.of(jdk).option(options), "library.jar", cases, "on");

    assertThat(found).containsOnlyKeys("Collected", "LockedList", "OldList");
    assertThat(found.get("Collected").confidence()).isEqualTo("proved");
    assertThat(found.get("LockedList").confidence()).isEqualTo("proved");
    assertThat(found.get("OldList").confidence()).isEqualTo("suspected");
  }

  @Test
  @Tag("full")
  void aJvmWithOtherHashesDoesWithoutCells() throws IOException {
    ForkedJvm jvm =
        ForkedJvm.of(Jdk.running()).option("-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=3");

    Map<String, Findings.Finding> found = run(jvm, "library.jar", List.of("OldList"), "on");

    assertThat(found.get("OldList").confidence()).isEqualTo("proved");
  }

  private static List<String> racy() {
    return Stream.concat(EXACT.stream(), COARSE.stream()).toList();
  }

  /** Returns the one finding of each case that has one. */
  private static Map<String, Findings.Finding> run(
      ForkedJvm jvm, String classPath, List<String> cases, String prune) throws IOException {
    Path json = Files.createTempDirectory(directory, "run").resolve("findings.json");
    Outcome outcome =
        jvm.agent(ForkedJvm.agentJar(), "json=" + json, "prune=" + prune)
            .classPath(directory.resolve(classPath))
            .run("hot.LateRaces", cases.toArray(String[]::new));
    assertThat(outcome.stdout()).as(outcome.stderr()).isEqualTo("done" + System.lineSeparator());
    Map<String, Findings.Finding> found = new TreeMap<>();
    for (Findings.Finding finding : Findings.read(json).findings()) {
      String frame = finding.accesses().get(0).stack().get(0);
      String name = frame.replaceAll("hot\\.LateRaces\\$(\\w+)\\..*", "$1");
      assertThat(found.put(name, finding)).as("a second finding in %s", name).isNull();
    }
    return found;
  }
}
