package dev.redflag.fleet.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.redflag.fleet.StoreException;
import org.junit.jupiter.api.Test;

/** How long a run waits for its store. */
class StoreTimeoutTest {
  @Test
  void theDefaultIsOneSecond() throws Exception {
    assertThat(FleetRun.timeoutMillis(null, 150)).isEqualTo(1_000);
  }

  @Test
  void aSlowStartupExtendsTheDefault() throws Exception {
    assertThat(FleetRun.timeoutMillis(null, 2_700)).isEqualTo(2_700);
  }

  @Test
  void theSettingOverridesTheDefault() throws Exception {
    assertThat(FleetRun.timeoutMillis("0", 2_700)).isZero();
    assertThat(FleetRun.timeoutMillis("500", 2_700)).isEqualTo(500);
  }

  @Test
  void anInvalidSettingIsAUsageError() {
    for (String text : new String[] {"a second", "-1", ""}) {
      assertThatExceptionOfType(StoreException.class)
          .isThrownBy(() -> FleetRun.timeoutMillis(text, 0))
          .withMessageContaining("REDFLAG_STORE_PATIENCE is '" + text + "', but must be")
          .matches(StoreException::isWrongUse);
    }
  }
}
