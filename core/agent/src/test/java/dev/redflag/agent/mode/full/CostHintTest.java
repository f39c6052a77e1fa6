package dev.redflag.agent.mode.full;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CostHintTest {
  @ParameterizedTest
  @CsvSource({"70, 130, true", "70, 65, true", "70, 55, false", "3600, 120, false"})
  void anIdleServerGetsNoHint(long elapsedSeconds, long processorSeconds, boolean expected) {
    assertThat(CostHint.wasBusy(elapsedSeconds * 1_000_000_000, processorSeconds * 1_000_000_000))
        .isEqualTo(expected);
  }
}
