package dev.redflag.production.datacollider;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProgramLoadTest {
  private static final long SECOND = 1_000_000_000;

  private final ProgramLoad load = new ProgramLoad(0, 1, 0);

  @Test
  void compilationsBeforeAnAttachDoNotCount() {
    ProgramLoad attached = new ProgramLoad(0, 100 * SECOND, 100 * SECOND);
    attached.update(SECOND, 101 * SECOND, 100 * SECOND);
    assertThat(attached.isWarmingUp()).isFalse();
    assertThat(attached.income()).isEqualTo(1);
  }

  @Test
  void aWarmUpOutlastsOneLongCompilation() {
    load.update(5 * SECOND, 5 * SECOND, 5 * SECOND);
    load.update(7 * SECOND, 7 * SECOND, 5 * SECOND);
    assertThat(load.isWarmingUp()).isTrue();
    assertThat(load.income()).isEqualTo(0.5);
    load.update(10 * SECOND, 10 * SECOND, 5 * SECOND);
    assertThat(load.isWarmingUp()).isFalse();
  }

  @Test
  void anIdleProgramEarnsNothingUntilItWorks() {
    for (int second = 1; second <= 60; second++) {
      load.update(second * SECOND, SECOND, 0);
    }
    assertThat(load.income()).isLessThan(0.001);
    load.update(62 * SECOND, 3 * SECOND, 0);
    assertThat(load.income()).isEqualTo(1);
  }

  @Test
  void anIdlePhaseDoesNotHideTheWarmUpAfterIt() {
    load.update(40 * SECOND, 1, 0);
    assertThat(load.areCompilersQuiet()).isTrue();
    load.update(42 * SECOND, 2 * SECOND, 2 * SECOND);
    assertThat(load.areCompilersQuiet()).isFalse();
    load.update(50 * SECOND, 10 * SECOND, 2 * SECOND);
    assertThat(load.areCompilersQuiet()).isTrue();
  }

  @Test
  void aLightLoadEarnsInProportion() {
    load.update(20 * SECOND, 1 + SECOND, 0);
    assertThat(load.income()).isEqualTo(0.2);
  }

  @Test
  void anUnknownProcessorTimeIsNotIdleness() {
    load.update(100 * SECOND, 0, 0);
    load.update(200 * SECOND, -SECOND, 0);
    assertThat(load.income()).isEqualTo(1);
  }

  @Test
  void shortBreaksAreNotIdleness() {
    for (int i = 0; i < 5; i++) {
      load.update((3 * i + 1) * SECOND, (i + 1) * SECOND, 0);
      load.update((3 * i + 3) * SECOND, (i + 1) * SECOND, 0);
      assertThat(load.income()).isGreaterThan(0.9);
    }
  }

  @Test
  void oneTickOfTheProcessorClockIsNoLoad() {
    load.update(10 * SECOND, 1, 0);
    load.update(10 * SECOND + 1_000_000, 10_000_000, 0);
    assertThat(load.income()).isLessThan(0.01);
  }
}
