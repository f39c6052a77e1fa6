package dev.redflag.explore.runtime.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoopCycleTest {
  private static final int LOOP = 7;
  private static final int ITERATIONS = 200_000;

  private final LoopCycle cycle = new LoopCycle();

  private boolean everCircles(IntConsumer iteration) {
    for (int i = 0; i < ITERATIONS && !cycle.isCircling(); i++) {
      iteration.accept(i);
    }
    return cycle.isCircling();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 17, 1_000})
  void aCursorInAFieldCirclesUntilTheLoopStartsAgain(int length) {
    assertThat(
            everCircles(
                i -> {
                  cycle.onStore(LOOP, i % length);
                  cycle.onIteration(LOOP, null, 0);
                }))
        .isTrue();
    cycle.onEntry(LOOP + 1);
    assertThat(cycle.isCircling()).isTrue();
    cycle.onEntry(LOOP);
    assertThat(cycle.isCircling()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aLapCounterIsProgressWhereverItIsStored(int slot) {
    assertThat(
            everCircles(
                i -> {
                  if (i % 3 == slot) {
                    cycle.onStore(LOOP, i / 3);
                  }
                  cycle.onIteration(LOOP, null, i % 3);
                }))
        .isFalse();
  }

  @Test
  void anotherLoopDoesNotInheritACircle() {
    assertThat(everCircles(i -> cycle.onIteration(LOOP, null, i % 2))).isTrue();
    cycle.onStore(LOOP + 1, 0);
    assertThat(cycle.isCircling()).isFalse();
  }

  @Test
  void aTokenThatMovesAlongARingIsProgress() {
    Object[] ring = new Object[400];
    Arrays.setAll(ring, i -> new Object());
    assertThat(
            everCircles(
                i -> {
                  if (i % ring.length == (i / ring.length) % ring.length) {
                    cycle.onStore(LOOP, 0);
                  }
                  cycle.onIteration(LOOP, ring[i % ring.length], 0);
                }))
        .isFalse();
  }
}
