package dev.redflag.runtime.lone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.thread.Activity;
import dev.redflag.runtime.thread.Skipped;
import dev.redflag.runtime.thread.ThreadState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtherThreadsTest {
  private static final long MILLIS = 1_000_000;
  private static final long NOW = 1_000_000 * MILLIS;

  /** All times are milliseconds. The last look at the thread was 100 ms ago. */
  @ParameterizedTest
  @CsvSource({
    // status, last ran, CPU since the look, woken ago, deadline in, last signal, allowed
    "RUNNING,             9000,  0,     ,      , 9000, NOTHING",
    "PARKED,                 1,  1,     ,      ,    1, EVERYTHING",
    "PARKED,              9000,  0,   10,      ,   10, NOTHING",
    "PARKED,              9000,  0, 2000,      , 2000, EVERYTHING",
    "WAITING,                1,  1,     ,      ,    1, EVERYTHING",
    "PARKED_WITH_TIMEOUT,    1,  1,     , 60000,    1, EVERYTHING",
    "PARKED_WITH_TIMEOUT, 9000,  0,     ,   400, 9000, DEPENDENCIES",
    "PARKED_WITH_TIMEOUT, 2000,  0,     ,      , 9000, DEPENDENCIES",
    "SLEEPING,            9000,  1,     ,      , 9000, DEPENDENCIES",
    "SLEEPING,            2000,  0,     ,      , 9000, DEPENDENCIES",
    "SLEEPING,            4000,  0,     ,      ,    1, EVERYTHING",
    "SLEEPING,            9000, 80,     ,      , 9000, NOTHING",
    "NATIVE,              2000,  0,     ,      , 2000, EVERYTHING",
    "NATIVE,              2000,  0,     ,      ,  500, DEPENDENCIES",
    "NATIVE,              9000,  1,   10,      , 9000, DEPENDENCIES",
    "NATIVE,              9000, 80,     ,      , 9000, NOTHING",
    "ENDED,                  1,  1,     ,      ,    1, EVERYTHING",
  })
  void aThreadAllowsLessTheSoonerItMayRun(
      ThreadProbe.Status status,
      long ranAgo,
      long cpu,
      Long wokenAgo,
      Long deadline,
      long signalledAgo,
      Skipped allowed) {
    Activity other = new ThreadState(null, 1, "other", 1, 1, VectorClock.EMPTY).activity;
    other.role = Activity.Role.PROGRAM;
    other.observedAt = NOW - 100 * MILLIS;
    other.ranAt = NOW - ranAgo * MILLIS;
    other.wokenAt = wokenAgo == null ? 0 : NOW - wokenAgo * MILLIS;
    other.parkedUntil = deadline == null ? 0 : NOW + deadline * MILLIS;

    OtherThreads.Times times = new OtherThreads.Times(NOW, NOW - signalledAgo * MILLIS, 0);

    assertThat(OtherThreads.allowedBy(other, status, cpu * MILLIS, times)).isEqualTo(allowed);
  }

  @Test
  void aThreadOfTheJvmRunsOnlyIfItUsesTheProcessor() {
    Activity notifier = new ThreadState(null, 1, "notifier", 1, 1, VectorClock.EMPTY).activity;
    notifier.observedAt = NOW - 100 * MILLIS;
    OtherThreads.Times times = new OtherThreads.Times(NOW, 0, 0);
    assertThat(OtherThreads.allowedBy(notifier, ThreadProbe.Status.RUNNING, MILLIS, times))
        .isEqualTo(Skipped.DEPENDENCIES);
    assertThat(OtherThreads.allowedBy(notifier, ThreadProbe.Status.RUNNING, 80 * MILLIS, times))
        .isEqualTo(Skipped.NOTHING);
  }

  @Test
  void theServerOfAnEarlierClassExpectsNoInput() {
    Activity server = new ThreadState(null, 1, "server", 1, 1, VectorClock.EMPTY).activity;
    server.ranAt = NOW - 20 * MILLIS;
    OtherThreads.Times times = new OtherThreads.Times(NOW, server.ranAt, NOW - 10 * MILLIS);

    assertThat(OtherThreads.allowedBy(server, ThreadProbe.Status.NATIVE, 0, times))
        .isEqualTo(Skipped.EVERYTHING);
    assertThat(OtherThreads.allowedBy(server, ThreadProbe.Status.NATIVE, 1, times))
        .isEqualTo(Skipped.DEPENDENCIES);
  }
}
