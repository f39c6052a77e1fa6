package dev.redflag.agent.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.agent.options.Options;
import dev.redflag.analysis.run.Notice;
import dev.redflag.instrument.config.Coverage;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunHealthTest {
  @Test
  void aJdkNewerThanAnyTestedOneGetsAWarning() {
    assertThat(RunHealth.ofJdk(RunHealth.NEWEST_TESTED_JDK)).isEmpty();
    assertThat(RunHealth.ofJdk(RunHealth.NEWEST_TESTED_JDK + 1))
        .singleElement()
        .extracting(Notice::text)
        .asString()
        .contains("is newer than");
  }

  @Test
  void aClassThatAnInternalErrorLeftUncheckedMakesTheRunIncomplete() throws Exception {
    Coverage coverage = new Coverage();
    coverage.woven(true);
    coverage.untouched("a.Old", "its class file is not understood: version 3");
    assertThat(RunHealth.notices(Options.of(Map.of()), coverage))
        .noneMatch(notice -> notice.text().contains("a.Old"));
    coverage.failed("a.B", "it could not be instrumented: java.lang.NullPointerException");
    assertThat(RunHealth.notices(Options.of(Map.of()), coverage))
        .anyMatch(
            notice -> notice.kind() == Notice.Kind.INCOMPLETE && notice.text().contains("a.B"));
  }
}
