package dev.redflag.benchmarks.drive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.redflag.benchmarks.load.TimeSlices;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class CompareBenchTest {
  @Test
  void ratiosAreTakenWithinEachFork() {
    List<long[]> forks =
        List.of(
            new long[] {1_000_000_000, 2_000_000_000}, new long[] {2_000_000_000, 1_000_000_000});
    assertThat(CompareBench.summarize(forks, 1)).isEqualTo("  1.5 s  1.00 (0.50 to 2.00)");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void aProcessThatFailsGivesNoFigure() {
    List<ProcessBuilder> commands =
        List.of(new ProcessBuilder("true"), new ProcessBuilder("false"));
    assertThatThrownBy(() -> TimeSlices.run(commands, Duration.ofMinutes(1)))
        .hasMessage("process 2 failed");
  }

  @Test
  void eachJvmGetsItsWholeWarmUpInItsTurns(@TempDir Path root) throws Exception {
    String agent = Files.createFile(root.resolve("redflag.jar")).toString();
    List<String> words =
        List.of(
            "--agent", agent, "--detectors", "fasttrack", "--warm-up", "100", "--measure", "10");

    BenchOptions stretched =
        WholeBench.options(CompareBench.stretch(words, WholeBench.options(words, root), 3), root);
    assertThat(stretched.warmUpMs("sor")).isEqualTo(300);
    assertThat(stretched.warmUpMs("h2")).isEqualTo(300);
    assertThat(stretched.measureMs()).isEqualTo(30);
  }
}
