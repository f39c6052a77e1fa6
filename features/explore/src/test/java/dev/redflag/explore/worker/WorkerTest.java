package dev.redflag.explore.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.explore.search.Limits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class WorkerTest {
  private Worker worker;

  @Test
  void aWorkerThatIsClosedDuringItsSearchLeavesItsSubjectUnexplored(@TempDir Path parent)
      throws IOException {
    WorkerDirectory directory =
        new WorkerDirectory(Files.createDirectory(parent.resolve("worker")));
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-version")
            .redirectError(directory.log().toFile())
            .start();
    worker =
        new Worker(
            directory,
            process,
            report -> {},
            new Supervisor() {
              @Override
              public void onWait() {
                worker.close();
              }
            });

    ExploredTest result =
        worker
            .searchProgram(new Limits(1, true, 0, 0, 1, false, Limits.Earlier.NONE, Set.of(), null))
            .test();

    assertThat(result.isExplored()).isFalse();
    assertThat(result.reason().text()).isEqualTo("the run ended during its search");
  }
}
