package dev.redflag.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.redflag.testkit.jvm.Batch;
import dev.redflag.testkit.jvm.CorpusProgram;
import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** With all schedule analyses on, race-free programs run unchanged and nothing false is proved. */
@Tag("full")
class SchedulesCorpusIT {
  @TempDir Path directory;

  static List<Jdk> jdks() {
    return Jdk.all();
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void predictionStillReportsEveryObservedRace(Jdk jdk) {
    List<CorpusProgram> programs =
        Corpus.batchable(jdk).stream().filter(CorpusProgram::races).toList();
    Path json = directory.resolve("findings.json");
    Batch.run(
        ForkedJvm.of(jdk)
            .option("-XX:+UseSerialGC")
            .agent(ForkedJvm.agentJar(), "json=" + json, "predict", "quiet"),
        programs,
        Corpus.CLASSES);
    List<Findings.Finding> findings = Findings.read(json).findings();
    assertThat(programs)
        .filteredOn(p -> findings.stream().noneMatch(f -> f.isOf(p.mainClass())))
        .isEmpty();
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void noRaceFreeProgramGetsAPredictionOrAProvedDeadlock(Jdk jdk) throws IOException {
    List<CorpusProgram> programs = Corpus.batchable(jdk).stream().filter(p -> !p.races()).toList();
    Path json = directory.resolve("findings.json");

    Batch batch =
        Batch.run(
            ForkedJvm.of(jdk)
                .option("-XX:+UseSerialGC")
                .agent(
                    ForkedJvm.agentJar(),
                    "json=" + json,
                    "predict",
                    "deadlocks",
                    "atomicity",
                    "quiet"),
            programs,
            Corpus.CLASSES);

    assertThat(programs).allSatisfy(p -> assertThat(batch.of(p).status()).as("%s", p).isZero());
    assertThat(
            Findings.read(json).findings().stream()
                .filter(f -> !f.confidence().equals("suspected"))
                .map(
                    f ->
                        f.confidence()
                            + " "
                            + f.variable()
                            + " at "
                            + f.accesses().get(0).stack().get(0)))
        .isEmpty();
    JsonObject report = JsonParser.parseString(Files.readString(json)).getAsJsonObject();
    assertThat(report.getAsJsonArray("deadlocks"))
        .noneMatch(d -> d.getAsJsonObject().get("confidence").getAsString().equals("proved"));
    assertThat(report.getAsJsonArray("notices"))
        .noneMatch(n -> n.getAsJsonObject().get("kind").getAsString().equals("incomplete"));
  }
}
