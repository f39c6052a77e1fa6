package dev.redflag.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The benchmark driver asked where the time goes. */
@Tag("full")
class ProfileIT {
  @ParameterizedTest
  @MethodSource("dev.redflag.testkit.jvm.Jdk#all")
  void samplesAreToldByWhatTheirThreadsDid(Jdk jdk) throws IOException {
    Outcome outcome =
        bench(
            "--profile",
            "--quick",
            "--warm-up=1000",
            "--measure=2000",
            "--jdk=" + jdk.home(),
            "sparse");
    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    assertThat(outcome.stdout())
        .containsPattern("sparse +fasttrack +[1-9]\\d* +\\d+% ")
        .containsPattern("(?m)^  hooks of .*Sparse\\$Multiplier\\.run:\\d+ [1-9]\\d*%")
        .contains("  calls of ");
  }

  @Test
  void aDetectorOfOnePairHasNoProfile() throws IOException {
    Outcome outcome = bench("--profile", "--detectors=racechaser", "tsp");
    assertThat(outcome.status()).isEqualTo(64);
    assertThat(outcome.stderr())
        .contains("--profile needs the agent, and detectors of whole programs");
  }

  private static Outcome bench(String... words) throws IOException {
    return BenchmarkJvm.ofDriver().run("dev.redflag.benchmarks.drive.Bench", words);
  }
}
