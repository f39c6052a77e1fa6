package dev.redflag.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Batch;
import dev.redflag.testkit.jvm.CorpusProgram;
import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * DataCollider changes no race-free program of the corpus and reports none, however often it
 * pauses.
 */
@Tag("full")
class SampledCorpusIT {

  @TempDir Path directory;

  @Test
  void theRaceFreeProgramsAreSilent() {
    Path json = directory.resolve("findings.json");
    List<CorpusProgram> programs =
        Corpus.batchable(Jdk.running()).stream().filter(program -> !program.races()).toList();
    ForkedJvm jvm =
        ForkedJvm.of(Jdk.running())
            .agent(
                ForkedJvm.agentJar(),
                "detector=datacollider,budget=100%,rate=10000,seed=1,stats",
                "json=" + json);
    Batch batch = Batch.run(jvm, programs, Corpus.CLASSES);
    assertThat(programs).isNotEmpty().allMatch(program -> batch.of(program).status() == 0);
    assertThat(batch.of(programs.get(0)).stderr())
        .containsPattern("  waits: [1-9]")
        .contains("faults of Redflag itself: 0");
    assertThat(Findings.read(json).findings()).isEmpty();
  }
}
