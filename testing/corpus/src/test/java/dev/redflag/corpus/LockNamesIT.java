package dev.redflag.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The names that a finding gives to the locks of its accesses. */
class LockNamesIT {
  @TempDir Path directory;

  @Test
  void aReadWriteLockIsNotNamedAfterTheHalfThatWasTakenFirst() {
    Path json = directory.resolve("findings.json");
    ForkedJvm.of(Jdk.running())
        .agent(ForkedJvm.agentJar(), "json=" + json, "quiet")
        .classPath(Corpus.CLASSES)
        .run("dev.redflag.corpus.race.locks.ReadersWrite");

    assertThat(Findings.read(json).findings())
        .flatExtracting(Findings.Finding::accesses)
        .flatExtracting(Findings.Access::locks)
        .hasSize(2)
        .allMatch(name -> name.matches(".*\\.ReentrantReadWriteLock@\\p{XDigit}+ \\(shared\\)"));
  }
}
