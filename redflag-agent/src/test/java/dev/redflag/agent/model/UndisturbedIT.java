package dev.redflag.agent.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent changes neither how virtual threads are mounted nor how long class loaders live. */
class UndisturbedIT {
  @TempDir Path directory;

  @Test
  void virtualThreadsThatSpinFinish() {
    for (Jdk jdk : Jdk.all()) {
      if (jdk.feature() >= 21) {
        ForkedJvm jvm =
            ForkedJvm.of(jdk)
                .option("-Djdk.virtualThreadScheduler.parallelism=2")
                .classPath(ModelRun.PROGRAMS);

        assertThat(ModelRun.of(jvm, directory, "VirtualSpinLock").variables("proved"))
            .containsExactly("unguarded");
      }
    }
  }

  @Test
  void aDroppedClassLoaderIsCollected() {
    ForkedJvm jvm =
        ForkedJvm.of(Jdk.running())
            .option("--add-exports", "java.base/jdk.internal.ref=ALL-UNNAMED")
            .classPath(ModelRun.PROGRAMS);

    ModelRun.of(jvm, directory, "DroppedLoaders").provesOnly();
  }
}
