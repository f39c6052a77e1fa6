package dev.redflag.benchmarks.drive.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SuiteResultsTest {
  private final SuiteResults results = new SuiteResults();

  private void add(PublicSuite suite, String setting, double seconds, String status) {
    results.add(suite, setting, new SuiteRun(seconds, 2 * seconds, 1024, Map.of("test", status)));
  }

  @Test
  void theMeanLeavesOutTheConcurrentSuite() {
    add(PublicSuite.TEXT, "plain", 10, "SUCCESSFUL");
    add(PublicSuite.TEXT, "agent", 10, "SUCCESSFUL");
    add(PublicSuite.JEXL, "plain", 5, "SUCCESSFUL");
    add(PublicSuite.JEXL, "agent", 20, "SUCCESSFUL");
    add(PublicSuite.FAILSAFE, "plain", 1, "SUCCESSFUL");
    add(PublicSuite.FAILSAFE, "agent", 50, "SUCCESSFUL");

    assertThat(results.table())
        .containsPattern("agent +50.00 +50.00 +1.00")
        .containsPattern("geometric mean, not concurrent +agent +2.00 +2.00 +1.00");
    assertThat(results.differences()).isEmpty();
  }

  @Test
  void aChangedOrMissingOutcomeIsADifference() {
    add(PublicSuite.TEXT, "plain", 1, "SUCCESSFUL");
    add(PublicSuite.TEXT, "cold", 1, "FAILED");
    results.add(PublicSuite.TEXT, "warm", new SuiteRun(1, 1, 1, Map.of()));

    assertThat(results.differences())
        .containsExactly(
            "text, cold: [FAILED] instead of [SUCCESSFUL]: test",
            "text, warm: [NOT RUN] instead of [SUCCESSFUL]: test");
  }

  @Test
  void aTestThatIsFlakyWithoutTheAgentIsNoDifference() {
    add(PublicSuite.TEXT, "plain", 1, "SUCCESSFUL");
    add(PublicSuite.TEXT, "plain", 1, "FAILED");
    add(PublicSuite.TEXT, "agent", 1, "FAILED");

    assertThat(results.differences()).isEmpty();
  }
}
