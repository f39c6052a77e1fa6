package dev.redflag.agent.mode.datacollider;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RecoveryTest {
  private static final long MILLI = 1_000_000;

  private final Recovery recovery = new Recovery();

  @Test
  void theTimeThatIsCompiledIsLost() {
    recovery.begin(0, 0, 500 * MILLI, 0);
    assertThat(recovery.look(100 * MILLI, 510 * MILLI)).isEqualTo(10 * MILLI);
    assertThat(recovery.look(200 * MILLI, 510 * MILLI)).isZero(); // a long one is not over yet
    assertThat(recovery.look(300 * MILLI, 650 * MILLI)).isEqualTo(140 * MILLI);
    assertThat(recovery.isWatching()).isTrue();
    assertThat(recovery.look(Recovery.WATCHED, 651 * MILLI)).isEqualTo(MILLI);
    assertThat(recovery.isWatching()).isFalse();
    assertThat(recovery.look(2 * Recovery.WATCHED, 900 * MILLI)).isZero();
  }

  @Test
  void whatIsCompiledAsUsualOrWasChargedIsNotChargedAgain() {
    recovery.begin(30 * MILLI, 0, 0, 0.1);
    assertThat(recovery.look(100 * MILLI, 40 * MILLI)).isZero();
    assertThat(recovery.look(200 * MILLI, 60 * MILLI)).isEqualTo(10 * MILLI);
    assertThat(recovery.look(300 * MILLI, 60 * MILLI)).isZero();
  }

  @Test
  void nothingIsMeasuredWhileMuchIsCompiledAnyway() {
    recovery.begin(0, 0, 0, 0.4);
    assertThat(recovery.look(500 * MILLI, 500 * MILLI)).isZero();
  }

  @Test
  void severalCompilersLoseNoMoreThanTheTimeThatHasPassed() {
    recovery.begin(0, 0, 0, 0.2);
    assertThat(recovery.look(100 * MILLI, 180 * MILLI)).isEqualTo(100 * MILLI);
  }
}
