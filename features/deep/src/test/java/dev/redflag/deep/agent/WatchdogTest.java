package dev.redflag.deep.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WatchdogTest {
  private final TestWatchdog watchdog = new TestWatchdog();

  @Test
  void aTestMayWaitAtOneLineForItsPatience() {
    assertThat(watchdog.isOverdue("test", "line 1", 10, 0)).isFalse();
    assertThat(watchdog.isOverdue("test", "line 2", 10, 8)).isFalse();
    assertThat(watchdog.isOverdue("test", "line 2", 10, 18)).isFalse();
    assertThat(watchdog.isOverdue("test", "line 2", 10, 19)).isTrue();
  }

  @Test
  void theNextTestStartsAnewEvenAtTheSameLine() {
    assertThat(watchdog.isOverdue("first", "line", 10, 0)).isFalse();
    assertThat(watchdog.isOverdue("second", "line", 10, 500)).isFalse();
  }

  @Test
  void aTestThatKeepsMovingIsStoppedMuchLater() {
    for (long now = 0; now <= 100; now++) {
      assertThat(watchdog.isOverdue("test", now, 10, now)).isFalse();
    }
    assertThat(watchdog.isOverdue("test", "elsewhere", 10, 101)).isTrue();
  }
}
