package dev.redflag.agent.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checked ranges and late tracking keep the verdicts on arrays that are used often. */
class HotArraysIT {
  @ParameterizedTest
  @CsvSource({
    "fasttrack, 49, false, true",
    "fasttrack, 50, false, false",
    "fasttrack, 7, true, true",
    "fasttrack, 8, true, false",
    "multirace, 49, false, true",
    "multirace, 50, false, false",
    "racetrack, 7, false, true"
  })
  void anElementRacesIfBothThreadsUseItUnordered(
      String detector, String element, String releases, boolean races) {
    Outcome outcome =
        ForkedJvm.of(Jdk.running())
            .classPath(Path.of("target/test-classes"))
            .agent(ForkedJvm.agentJar(), "detector=" + detector)
            .run("programs.HotArrays", element, releases);
    assertThat(outcome.status()).isZero();
    assertThat(outcome.stderr().contains("at programs.HotArrays.touch("))
        .as(outcome.stderr())
        .isEqualTo(races);
  }
}
