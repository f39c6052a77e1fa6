package dev.redflag.agent.mode.datacollider;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClassPricesTest {
  private static final CodeCache BEFORE =
      new CodeCache(Map.of("a.Hot", 100L, "a.Caller", 900L), Map.of(1, 100L, 2, 900L));

  private final ClassPrices prices = new ClassPrices();

  @Test
  void aClassWithoutCompiledCodeIsCheap() {
    prices.update(BEFORE, 1_000_000);
    assertThat(prices.of(List.of("a.Cold"))).isEqualTo(ClassPrices.COLD);
  }

  @Test
  void aFlushDiscardsNearlyEverything() {
    prices.update(BEFORE, 1_000_000);
    assertThat(prices.isFlushed(CodeCache.EMPTY)).isTrue();
    assertThat(prices.isFlushed(new CodeCache(Map.of(), Map.of(2, 900L)))).isFalse();
  }

  @Test
  void aBatchPaysForTheCallersThatItDiscarded() {
    prices.update(BEFORE, 1_000_000);
    assertThat(prices.of(List.of("a.Hot"))).isEqualTo(ClassPrices.COLD + 130_000);

    assertThat(prices.learn(List.of("a.Hot", "a.Cold"), CodeCache.EMPTY)).isEqualTo(1_000_000);

    assertThat(prices.of(List.of("a.Hot"))).isEqualTo(ClassPrices.COLD + 1_000_000);
    assertThat(prices.of(List.of("a.Cold"))).isEqualTo(ClassPrices.COLD);
  }
}
