package dev.redflag.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.redflag.testkit.jvm.Batch;
import dev.redflag.testkit.jvm.CorpusProgram;
import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exploration changes no verdict, finds every race, and fails no race-free program. */
class ExploredCorpusIT {
  @TempDir static Path cache;
  @TempDir Path directory;

  static List<CorpusProgram> programs() {
    return Corpus.batchable(Jdk.running()).stream().filter(p -> !p.races()).toList();
  }

  /** A JVM that replays a schedule has scheduling points, even if it never reaches the subject. */
  @ParameterizedTest
  @ValueSource(strings = {"", "weak-memory on\n"})
  @Tag("full")
  void theSchedulingPointsChangeNoVerdict(String rule) throws IOException {
    Path schedule =
        Files.writeString(
            directory.resolve("other.schedule"),
            "redflag-schedule 1\nsubject Other\nseed 1\nclock 0 0\n" + rule + "end 0\n");
    List<CorpusProgram> programs = Corpus.batchable(Jdk.running());
    Path json = directory.resolve("findings.json");

    Batch batch =
        Batch.run(
            ForkedJvm.of(Jdk.running())
                .option("-XX:+UseSerialGC")
                .agent(ForkedJvm.agentJar(), "json=" + json, "replay=" + schedule, "quiet"),
            programs,
            Corpus.CLASSES);

    List<Findings.Finding> findings = Findings.read(json).findings();
    assertThat(programs)
        .allSatisfy(
            program -> {
              assertThat(batch.of(program).status()).as("%s", program).isZero();
              List<Findings.Finding> own =
                  findings.stream().filter(f -> f.isOf(program.mainClass())).toList();
              assertThat(program.complaints(own)).as("%s", program).isEmpty();
            });
  }

  @ParameterizedTest
  @MethodSource("programs")
  @EnabledIfSystemProperty(named = "corpus.schedules", matches = "\\d+")
  void everySchedulePasses(CorpusProgram program) throws IOException {
    assertPasses(program, false);
  }

  @ParameterizedTest
  @MethodSource("programs")
  @EnabledIfSystemProperty(named = "corpus.schedules", matches = "\\d+")
  void everyScheduleWithStaleReadsPasses(CorpusProgram program) throws IOException {
    assertPasses(program, true);
  }

  private void assertPasses(CorpusProgram program, boolean weakMemory) throws IOException {
    Path json = directory.resolve("findings.json");
    int schedules = Integer.getInteger("corpus.schedules");

    Outcome outcome = explore(program, schedules, json, weakMemory);

    JsonObject report = JsonParser.parseString(Files.readString(json)).getAsJsonObject();
    assertThat(report.getAsJsonArray("failures")).as(outcome.stderr()).isEmpty();
    assertThat(Findings.read(json).findings()).as(outcome.stderr()).allMatch(f -> f.suppressed());
    assertThat(report.getAsJsonObject("exploration").get("schedules").getAsInt())
        .as(outcome.stderr())
        .isEqualTo(schedules);
  }

  static List<CorpusProgram> racyPrograms() {
    Map<String, String> gaps = Corpus.knownGaps();
    return Corpus.programs().stream()
        .filter(p -> p.races() && !gaps.containsKey(p.toString()))
        .toList();
  }

  /** A race ends no search, so a short search comes first. A listed exception must still be one. */
  @ParameterizedTest
  @MethodSource("racyPrograms")
  @EnabledIfSystemProperty(named = "corpus.schedules", matches = "\\d+")
  void everyRaceIsFound(CorpusProgram program) {
    Path json = directory.resolve("findings.json");
    Outcome outcome = explore(program, 2, json, false);
    if (!hasAllRaces(program, json)) {
      outcome = explore(program, Integer.getInteger("corpus.schedules"), json, false);
    }
    assertThat(hasAllRaces(program, json))
        .as("%s: %s", program, outcome.stderr())
        .isEqualTo(!Corpus.unexplored().containsKey(program.toString()));
  }

  private static boolean hasAllRaces(CorpusProgram program, Path json) {
    return Findings.read(json).findings().stream()
        .map(Findings.Finding::variable)
        .toList()
        .containsAll(program.variables());
  }

  /** Returns a JVM that can run a program, which it compiles if the build has not. */
  private ForkedJvm jvmFor(CorpusProgram program) {
    Optional<Jdk> found =
        Stream.concat(Stream.of(Jdk.running()), Jdk.all().stream())
            .filter(program::runsOn)
            .findFirst();
    assumeTrue(found.isPresent(), "no installed JDK runs it");
    Jdk jdk = found.orElseThrow();
    if (Files.exists(Corpus.CLASSES.resolve(program.mainClass().replace('.', '/') + ".class"))) {
      return ForkedJvm.of(jdk);
    }
    Javac.compile(
        jdk,
        List.of(program.source()),
        directory,
        "--enable-preview",
        "--release",
        String.valueOf(jdk.feature()),
        "-cp",
        Corpus.CLASSES.toString());
    return ForkedJvm.of(jdk).option("--enable-preview");
  }

  private Outcome explore(CorpusProgram program, int schedules, Path json, boolean weakMemory) {
    return jvmFor(program)
        .option("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
        .agent(
            ForkedJvm.agentJar(),
            "json=" + json,
            "explore,explore-main,seed=1,schedules=" + schedules,
            "weak-memory=" + weakMemory,
            "cache=on,cache-dir=" + cache,
            "schedule-dir=" + directory)
        .classPath(Corpus.CLASSES, directory)
        .within(Duration.ofMinutes(10))
        .run(program.mainClass());
  }
}
