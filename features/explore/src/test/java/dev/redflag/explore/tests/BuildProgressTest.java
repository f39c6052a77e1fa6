package dev.redflag.explore.tests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BuildProgressTest {
  private final List<String> lines = new ArrayList<>();
  private long seconds;
  private final BuildProgress progress =
      new BuildProgress(lines::add, () -> TimeUnit.SECONDS.toNanos(seconds));

  @Test
  void aLineAppearsEveryTwentySeconds() {
    progress.onStart("a.T#t", 100_000);
    for (; seconds <= 60; seconds++) {
      progress.onWait();
    }
    assertThat(lines)
        .hasSize(3)
        .startsWith(
            "Redflag: exploring a.T.t; so far 0 tests, 0 schedules, 0 failures; 80 s left.\n");
  }

  @Test
  void onlyATotalTimeSetsADeadline() {
    progress.onStart("a.T#t", 0);
    seconds = 1_000;
    assertThat(progress.isOverdue()).isFalse();
    progress.onStart("a.T#u", 2_000);
    seconds++;
    assertThat(progress.isOverdue()).isFalse();
    seconds++;
    assertThat(progress.isOverdue()).isTrue();
  }

  @Test
  void theSchedulesOfTheRunningSearchCount() {
    progress.onStart("a.T#t", 0);
    progress.onSchedules(37);
    progress.onSchedules(0);
    seconds = 20;
    progress.onWait();
    assertThat(lines).singleElement().asString().contains("37 schedules");
  }
}
