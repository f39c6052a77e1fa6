package dev.redflag.runtime.thread;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.shadow.ShadowTable;
import org.junit.jupiter.api.Test;

class LateTrackingTest {
  private final ThreadState thread = new ThreadState(null, 1, "one", 1, 1, VectorClock.EMPTY);

  @Test
  void aNewThreadTracksThousandsOfObjectsAtOnce() {
    for (int i = 0; i < 5_000; i++) {
      int[] array = new int[1];
      assertThat(thread.needsNoRecord(array)).isFalse();
      LateTracking.charge(thread, ShadowTable.ARRAYS.get(array));
    }
    assertThat(thread.trackingCredit).isLessThan(LateTracking.ALLOWANCE);
  }

  @Test
  void aThreadInDebtSkipsUntrackedObjectsUntilItHasPaid() {
    int[] array = new int[1];
    thread.trackingCredit = -2;
    assertThat(thread.needsNoRecord(array)).isTrue();
    assertThat(thread.needsNoRecord(array)).isTrue();
    assertThat(thread.needsNoRecord(array)).isFalse();
  }
}
