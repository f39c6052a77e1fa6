package dev.redflag.benchmarks.drive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.redflag.benchmarks.load.TimeSlices;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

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
}
