package dev.redflag.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.redflag.testkit.jvm.Batch;
import dev.redflag.testkit.jvm.CorpusProgram;
import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Exploration changes no verdict, and no schedule of a race-free program fails. */
class ExploredCorpusIT {
  @TempDir Path directory;

  static List<CorpusProgram> programs() {
    return Corpus.batchable(Jdk.running()).stream().filter(p -> !p.races()).toList();
  }

  /** A JVM that replays a schedule has scheduling points, even if it never reaches the subject. */
  @Test
  @Tag("full")
  void theSchedulingPointsChangeNoVerdict() throws IOException {
    Path schedule =
        Files.writeString(
            directory.resolve("other.schedule"),
            "redflag-schedule 1\nsubject Other\nseed 1\nclock 0 0\nend 0\n");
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
    Path json = directory.resolve("findings.json");
    int schedules = Integer.getInteger("corpus.schedules");

    Outcome outcome =
        ForkedJvm.of(Jdk.running())
            .option("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
            .agent(
                ForkedJvm.agentJar(),
                "json=" + json,
                "explore,explore-main,seed=1,schedules=" + schedules,
                "schedule-dir=" + directory)
            .classPath(Corpus.CLASSES)
            .within(Duration.ofMinutes(10))
            .run(program.mainClass());

    JsonObject report = JsonParser.parseString(Files.readString(json)).getAsJsonObject();
    assertThat(report.getAsJsonArray("failures")).as(outcome.stderr()).isEmpty();
    assertThat(Findings.read(json).findings()).as(outcome.stderr()).allMatch(f -> f.suppressed());
    assertThat(report.getAsJsonObject("exploration").get("schedules").getAsInt())
        .as(outcome.stderr())
        .isEqualTo(schedules);
  }
}
