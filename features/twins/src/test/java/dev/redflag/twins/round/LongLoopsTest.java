package dev.redflag.twins.round;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LongLoopsTest {
  private int methods;
  private final LongLoops loops = new LongLoops(() -> methods, () -> {}, 0);

  @Test
  void aNewMethodRestoresAllChecks() {
    assertThat(loops.isLooping(true, 2_900)).isFalse();
    assertThat(loops.isLooping(true, 3_000)).isTrue();
    methods++;
    assertThat(loops.isLooping(true, 3_200)).isFalse();
    assertThat(loops.isLooping(true, 6_200)).isTrue();
  }

  @Test
  void twinsThatWaitOrHaveOtherThreadsKeepAllChecks() {
    assertThat(loops.isLooping(false, 10_000)).isFalse();
    assertThat(loops.isLooping(true, 12_000)).isFalse();
  }
}
