package dev.redflag.production.datacollider;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RecompilationTest {
  private static final long SECOND = 1_000_000_000;
  private final Recompilation recompilation = new Recompilation(0, 50 * SECOND, 0.1);

  @Test
  void onlyWhatExceedsTheUsualWorkIsChargedAndOnlyOnce() {
    assertThat(recompilation.takeCost(SECOND, 50 * SECOND)).isZero();
    assertThat(recompilation.takeCost(10 * SECOND, 54 * SECOND)).isEqualTo(3 * SECOND);
    assertThat(recompilation.takeCost(20 * SECOND, 56 * SECOND)).isEqualTo(SECOND);
    assertThat(recompilation.takeCost(25 * SECOND, 56 * SECOND)).isZero();
  }

  @Test
  void itLastsUntilTheCompilersAreQuietAgain() {
    assertThat(recompilation.isOver(SECOND, true)).isFalse();
    assertThat(recompilation.isOver(10 * SECOND, false)).isFalse();
    assertThat(recompilation.isOver(10 * SECOND, true)).isTrue();
    assertThat(recompilation.isOver(Account.MINUTE, false)).isTrue();
  }
}
