package dev.redflag.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.api.Detection;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A program that configures MultiRace through the API runs with and without the agent. */
class DetectionIT {
  private static ForkedJvm jvm() throws Exception {
    Path api = Path.of(Detection.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    return ForkedJvm.of(Jdk.running()).classPath(Path.of("target/test-classes"), api);
  }

  @Test
  void theCallsDoNothingWithoutTheAgent() throws Exception {
    Outcome outcome = jvm().run("programs.Configured");
    assertThat(outcome.stdout()).isEqualTo("done\n");
    assertThat(outcome.stderr()).isEmpty();
  }

  @Test
  void aThreadsSettingOverridesTheGlobalOne() throws Exception {
    Outcome outcome =
        jvm().agent(ForkedJvm.agentJar(), "detector=multirace:all").run("programs.Configured");
    assertThat(outcome.stderr())
        .contains("Variable: programs.Configured.checked")
        .doesNotContain("Configured.unchecked");
  }
}
