package dev.redflag.agent.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MisspeltOptionsTest {
  @Test
  void onlyNearMissesAreReported() {
    List<String> properties =
        List.of(
            "redflag.supressions",
            "redflag.excludes",
            "redflag.version",
            "redflag.skip",
            "includs");
    List<String> variables =
        List.of(
            "REDFLAG_BASLINE",
            "REDFLAG_JSON",
            "REDFLAG_AGENT",
            "REDFLAG_SPOOL",
            "REDFLAG_STORE_PATIENCE",
            "REDFLAG_JDKS");
    assertThat(MisspeltOptions.among(properties, variables))
        .containsExactly(
            "the system property redflag.supressions has no effect. Did you mean redflag.suppressions?",
            "the environment variable REDFLAG_BASLINE has no effect. Did you mean REDFLAG_BASELINE?");
  }
}
