package dev.redflag.agent.mode.datacollider;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CompilerLoadTest {
  private static final long SECOND = 1_000_000_000;

  @Test
  void compilationsBeforeAnAttachDoNotCount() {
    CompilerLoad load = new CompilerLoad(0, 100 * SECOND);
    load.update(SECOND, 100 * SECOND);
    assertThat(load.isSaturated()).isFalse();
  }

  @Test
  void aWarmUpOutlastsOneLongCompilation() {
    CompilerLoad load = new CompilerLoad(0, 0);
    load.update(5 * SECOND, 5 * SECOND);
    load.update(7 * SECOND, 5 * SECOND);
    assertThat(load.isSaturated()).isTrue();
    load.update(10 * SECOND, 5 * SECOND);
    assertThat(load.isSaturated()).isFalse();
  }
}
