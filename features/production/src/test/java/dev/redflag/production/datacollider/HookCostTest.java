package dev.redflag.production.datacollider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class HookCostTest {
  private static final long MILLI = 1_000_000;

  private final HookCost cost = new HookCost();

  @Test
  void passesWhileAThreadWaitsTellWhatHooksCost() {
    cost.woven(1_000, 30 * MILLI);
    assertThat(cost.share()).isZero();
    cost.learn(1_000, 30 * MILLI);
    assertThat(cost.share()).isZero(); // nobody has waited
    cost.learn(101_000, 45 * MILLI); // 100,000 passes of 5 ns in 15 ms
    assertThat(cost.share()).isCloseTo(0.0333, within(0.0001));
    cost.learn(101_000, 60 * MILLI);
    assertThat(cost.share()).isCloseTo(0.0164, within(0.0001));
    cost.woven(101_000, 60 * MILLI);
    assertThat(cost.share()).isZero();
  }

  @Test
  void aLongQuietTimeDoesNotHideARiseInLoad() {
    for (int i = 1; i <= 10_000; i++) {
      cost.learn(0, i * 10 * MILLI);
    }
    cost.learn(10_000_000, 100_100 * MILLI); // half of the last 100 ms
    assertThat(cost.share()).isGreaterThan(0.05);
  }
}
