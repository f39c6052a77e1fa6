package dev.redflag.runtime.mode.escape;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SiteHeatTest {
  private final SiteHeat heat = new SiteHeat(1);

  @Test
  void aSiteAtWhichThreadsTakeTurnsIsHot() {
    for (int i = 1; i < SiteHeat.HOT_SWITCHES; i++) {
      assertThat(heat.record(0, 1 + i % 2)).isFalse();
    }
    assertThat(heat.record(0, 3)).isTrue();
    assertThat(heat.isHot(0)).isTrue();
  }

  @Test
  void aSiteOfOneThreadIsGivenUp() {
    int executions = 1;
    while (!heat.record(0, 1)) {
      executions++;
    }
    assertThat(executions).isEqualTo(SiteHeat.MAX_EXECUTIONS);
    assertThat(heat.isHot(0)).isFalse();
  }
}
