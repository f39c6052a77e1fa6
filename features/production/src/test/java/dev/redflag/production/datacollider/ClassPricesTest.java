package dev.redflag.production.datacollider;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClassPricesTest {
  private static final CodeCache BEFORE =
      new CodeCache(
          Map.of("a.Warm", 100_000L, "a.Hot", 0L, "a.Caller", 900_000L),
          Map.of(1, 100_000L, 2, 900_000L),
          1_000_000);

  /** One nanosecond per byte, which the prices double. */
  private static final long COMPILER_TIME = 1_000_000;

  private final ClassPrices prices = new ClassPrices("a.Hot"::equals);

  @Test
  void aClassWithoutCompiledCodeIsCheap() {
    prices.update(BEFORE, COMPILER_TIME);
    assertThat(prices.of(List.of("a.Cold"))).isEqualTo(ClassPrices.COLD);
  }

  @Test
  void aFlushDiscardsNearlyEverything() {
    prices.update(BEFORE, COMPILER_TIME);
    assertThat(prices.isFlushed(CodeCache.EMPTY)).isTrue();
    assertThat(prices.isFlushed(new CodeCache(Map.of(), Map.of(2, 900_000L), 0))).isFalse();
  }

  @Test
  void aBatchPaysForTheCallersThatItDiscarded() {
    prices.update(BEFORE, COMPILER_TIME);
    assertThat(prices.of(List.of("a.Warm"))).isEqualTo(ClassPrices.COLD + 260_000);

    assertThat(prices.learn(List.of("a.Warm", "a.Cold"), CodeCache.EMPTY)).isEqualTo(2_000_000);

    assertThat(prices.of(List.of("a.Warm"))).isEqualTo(ClassPrices.COLD + 2_000_000);
    assertThat(prices.of(List.of("a.Cold"))).isEqualTo(ClassPrices.COLD);
  }

  @Test
  void aHotClassIsExpensiveWithoutOptimizedCodeOfItsOwn() {
    prices.update(BEFORE, COMPILER_TIME);
    assertThat(prices.of(List.of("a.Hot"))).isEqualTo(ClassPrices.COLD + 500_000);
  }

  @Test
  void allClassesOfASmallProgramDiscardNoMoreThanOne() {
    Map<String, Long> classes =
        Map.of("a.Main", 9_000L, "a.Inlined", 0L, "java.util.HashMap", 91_000L);
    prices.update(new CodeCache(classes, Map.of(1, 9_000L, 2, 91_000L), 100_000), COMPILER_TIME);
    assertThat(prices.of(List.of("a.Main", "a.Inlined")))
        .isEqualTo(prices.of(List.of("a.Inlined")) + ClassPrices.COLD);
  }
}
