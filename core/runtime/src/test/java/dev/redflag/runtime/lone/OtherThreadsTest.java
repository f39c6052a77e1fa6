package dev.redflag.runtime.lone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.thread.ThreadState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtherThreadsTest {
  private final ThreadState t =
      new ThreadState(new Thread(() -> {}), 1, "t", 1, 1, VectorClock.EMPTY);

  @ParameterizedTest
  @CsvSource({
    // parked, woken, interrupted, idle
    "false, false, false, false",
    "true,  false, false, true",
    "true,  true,  false, false",
    "true,  false, true,  false",
  })
  void aWorkerIsIdleUntilItIsWoken(
      boolean parked, boolean woken, boolean interrupted, boolean idle) {
    t.activity.parked = parked;
    t.activity.woken = woken;
    if (interrupted) {
      t.thread.interrupt();
    }
    assertThat(IdleWorkers.isIdle(t)).isEqualTo(idle);
  }

  @ParameterizedTest
  @CsvSource({
    "org.apache.maven.surefire.booter.ForkedBooter, true",
    "org.apache.maven.surefire.junitcore.pc.Scheduler, false",
    "com.acme.CartTest, false",
  })
  void theInnermostCallerOfTheJdkDecidesWhoseThreadItIs(String caller, boolean ofRunner) {
    StackTraceElement[] start = {
      new StackTraceElement(null, "java.base", null, "java.lang.Thread", "start", null, -1),
      new StackTraceElement(caller, "run", null, -1),
      new StackTraceElement("org.gradle.Worker", "main", null, -1)
    };
    assertThat(OtherThreads.isStartedByRunner(start)).isEqualTo(ofRunner);
  }

  @Test
  void aWakeUpDuringTheReviewKeepsThePhaseFromBeginning() {
    t.setChecks(ThreadState.REVIEWING);
    assertThat(t.skips(0, 0)).isFalse();
    t.setChecks(ThreadState.CHECKS_ALL);
    t.finishReview(ThreadState.CHECKS_NONE);
    assertThat(t.isAlone()).isFalse();
  }
}
