package dev.redflag.runtime.thread;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.shadow.ShadowTable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LateTrackingTest {
  private final ThreadState thread = new ThreadState(null, 1, "one", 1, 1, VectorClock.EMPTY);

  @Test
  void aNewThreadTracksThousandsOfObjectsAtOnce() {
    for (int i = 0; i < 5_000; i++) {
      int[] array = new int[1];
      assertThat(LateTracking.trySkip(thread, array)).isFalse();
      LateTracking.charge(thread, ShadowTable.ARRAYS.get(array));
    }
  }

  @Test
  void aThreadInDebtSkipsUntrackedObjectsUntilItHasPaid() {
    int[] array = new int[1];
    for (int i = 0; !LateTracking.trySkip(thread, array); i++) {
      LateTracking.charge(thread, ShadowTable.ARRAYS.get(new int[1]));
      assertThat(i).as("shadows before the first skipped access").isLessThan(50_000);
    }
    assertThat(IntStream.range(0, 512).anyMatch(i -> !LateTracking.trySkip(thread, array)))
        .isTrue();
  }
}
