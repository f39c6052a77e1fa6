package dev.redflag.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Batch;
import dev.redflag.testkit.jvm.CorpusProgram;
import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state of the class cache changes no verdict of the corpus. */
@Tag("full")
class CachedCorpusIT {
  @TempDir Path directory;

  @Test
  void coldWarmAndPartlyDeletedCachesGiveEveryVerdict() throws IOException {
    check("cold");
    check("warm");
    List<Path> entries;
    try (Stream<Path> files = Files.walk(directory)) {
      entries = files.filter(file -> file.toString().endsWith(".woven")).sorted().toList();
    }
    assertThat(entries).hasSizeGreaterThan(500);
    Random random = new Random(1);
    for (Path entry : entries) {
      if (random.nextBoolean()) {
        Files.delete(entry);
      }
    }
    check("partly deleted");
  }

  private void check(String cache) {
    Path json = directory.resolve(cache + ".json");
    List<CorpusProgram> programs = Corpus.batchable(Jdk.running());
    ForkedJvm jvm =
        ForkedJvm.of(Jdk.running())
            .option("-XX:+UseSerialGC")
            .agent(ForkedJvm.agentJar(), "json=" + json, "cacheDir=" + directory);
    Batch batch = Batch.run(jvm, programs, Corpus.CLASSES);
    List<Findings.Finding> found = Findings.read(json).findings();
    for (CorpusProgram program : programs) {
      List<Findings.Finding> own =
          found.stream().filter(finding -> finding.isOf(program.mainClass())).toList();
      assertThat(batch.of(program).status()).as("%s, %s cache", program, cache).isZero();
      assertThat(program.complaints(own)).as("%s, %s cache", program, cache).isEmpty();
    }
  }
}
