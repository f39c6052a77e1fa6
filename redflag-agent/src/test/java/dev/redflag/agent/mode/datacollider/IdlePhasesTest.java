package dev.redflag.agent.mode.datacollider;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdlePhasesTest {
  private static final long SECOND = 1_000_000_000;

  private final IdlePhases phases = new IdlePhases(0, 1);

  @Test
  void aGradualRiseEndsAnIdlePhaseOnce() {
    assertThat(phases.update(10 * SECOND, 1)).isFalse();
    assertThat(phases.update(13 * SECOND, SECOND)).isFalse();
    assertThat(phases.update(14 * SECOND, 2 * SECOND)).isTrue();
    assertThat(phases.update(15 * SECOND, 3 * SECOND)).isFalse();
  }

  @Test
  void aProgramIsDormantAfterAMinuteWithoutWorkUntilItWorks() {
    phases.update(SECOND, SECOND);
    phases.update(60 * SECOND, SECOND);
    assertThat(phases.isDormant()).isFalse();
    phases.update(61 * SECOND, SECOND);
    assertThat(phases.isDormant()).isTrue();
    phases.update(90 * SECOND, 2 * SECOND);
    assertThat(phases.isDormant()).isFalse();
  }

  @Test
  void anUnknownProcessorTimeIsNotIdleness() {
    phases.update(100 * SECOND, 0);
    phases.update(200 * SECOND, -SECOND);
    assertThat(phases.isDormant()).isFalse();
  }

  @Test
  void shortBreaksAreNoIdlePhase() {
    for (int i = 0; i < 5; i++) {
      assertThat(phases.update((3 * i + 2) * SECOND, i * SECOND)).isFalse();
      assertThat(phases.update((3 * i + 3) * SECOND, (i + 1) * SECOND)).isFalse();
    }
  }

  @Test
  void oneTickOfTheProcessorClockIsNoLoad() {
    assertThat(phases.update(10 * SECOND, 1)).isFalse();
    assertThat(phases.update(10 * SECOND + 1_000_000, 10_000_000)).isFalse();
  }
}
