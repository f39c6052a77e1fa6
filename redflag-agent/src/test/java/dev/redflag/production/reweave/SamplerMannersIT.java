package dev.redflag.production.reweave;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sampler's races are real, and it leaves the program's loaders and sandbox alone. */
class SamplerMannersIT {
  private static final String PLUGIN = "programs.SampledPlugin";

  private static ForkedJvm jvm(String options) {
    return ForkedJvm.of(Jdk.running())
        .classPath(Path.of("target/test-classes"))
        .agent(ForkedJvm.agentJar(), "detector=datacollider", options, "budget=100%", "seed=1");
  }

  @ParameterizedTest
  @CsvSource({
    "runLocked, 3, false",
    "runLocked, 25, false",
    "runUnlocked, 35, true",
    "iterateCopy, 25, false"
  })
  void aStreamReadsItsSourceWhenItRuns(String method, int index, boolean races) {
    String site = "programs.SampledStreams." + method + "(SampledStreams.java)@" + index;
    Outcome outcome =
        jvm("delay=" + (races ? 1000 : 50) + ",sites=" + site)
            .run("programs.SampledStreams", method);
    assertThat(outcome.status()).isZero();
    assertThat(outcome.stderr()).doesNotContain("internal error");
    assertThat(outcome.stderr().contains("WARNING: DATA RACE"))
        .as(outcome.stderr())
        .isEqualTo(races);
  }

  @Test
  void noClassLoaderOfTheProgramIsAsked() {
    Outcome outcome = jvm("stats=on").run(PLUGIN, "locked");
    assertThat(outcome.stdout()).as(outcome.stderr()).isEqualToIgnoringNewLines("done");
    assertThat(outcome.stderr())
        .containsPattern("near misses: [1-9]")
        .doesNotContain("WARNING: DATA RACE", "internal error");
  }

  @ParameterizedTest
  @CsvSource({"racy, true", "locked, false"})
  void aSecurityManagerDoesNotRestrictTheSampler(String kind, boolean races) {
    assumeThat(Jdk.running().feature()).isLessThan(24);
    String site = PLUGIN + "$Counter.run(SampledPlugin.java)@24";
    Outcome outcome =
        jvm("delay=" + (races ? 1000 : 50) + ",sites=" + site)
            .option("-Djava.security.manager=allow")
            .run(PLUGIN, kind, "sandbox");
    assertThat(outcome.stdout()).as(outcome.stderr()).isEqualToIgnoringNewLines("done");
    assertThat(outcome.stderr()).doesNotContain("internal error", "SecurityException");
    assertThat(outcome.stderr().contains("Variable: " + PLUGIN + "$Counter.count"))
        .as(outcome.stderr())
        .isEqualTo(races);
  }
}
