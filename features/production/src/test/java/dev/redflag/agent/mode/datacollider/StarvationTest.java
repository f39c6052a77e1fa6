package dev.redflag.agent.mode.datacollider;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StarvationTest {
  private static final long SECOND = 1_000_000_000L;

  /** It may spend 3 s per minute. */
  private final Starvation run = new Starvation(0.05, 0);

  @Test
  void aRunWhoseHooksFellSilentGetsAnotherClassAtAnyTime() {
    run.charge(6 * SECOND, SECOND);
    run.chargePauses(7 * SECOND, SECOND);
    run.chargePauses(10 * SECOND, 0);

    assertThat(run.credit(11 * SECOND, false)).isZero();
    assertThat(run.credit(12 * SECOND, false)).isEqualTo(SECOND);
    assertThat(run.credit(3_600 * SECOND, false)).isEqualTo(3 * SECOND);
  }

  @Test
  void anIdlePhaseLeavesTheCreditToTheLoad() {
    run.charge(SECOND, SECOND);

    assertThat(run.credit(45 * SECOND, true)).isNotPositive();
    assertThat(run.credit(45 * SECOND, false)).isEqualTo(2 * SECOND);
    assertThat(run.credit(600 * SECOND, true)).isZero();
  }

  @Test
  void aRunOverItsWholeBudgetGetsNothing() {
    run.charge(SECOND, 6 * SECOND);

    assertThat(run.credit(30 * SECOND, false)).isNegative();
    assertThat(run.credit(100 * SECOND, false)).isNegative();
    assertThat(run.credit(140 * SECOND, false)).isEqualTo(SECOND);
  }
}
