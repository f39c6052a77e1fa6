package dev.redflag.production.datacollider;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class CodeCacheTest {
  private static final String HOT =
      "7 4 0 a.Hot.run(Ljava/lang/String;[I)V [0x00007f10, 0x00007f20 - 0x00007f60]\n";
  private static final String OTHERS =
      """
      8 3 0 a.Warm$Inner.<init>()V [0x00008f10, 0x00008f20 - 0x00008f60]
      9 4 2 a.Discarded.run()V [0x00009f10, 0x00009f20 - 0x00009f60]
      10 1 0 a.Hot.size()I [0x0000af10, 0x0000af20 - 0x0000af30]
      """;

  @Test
  void onlyOptimizedCodeInUseHasASize() {
    CodeCache cache = CodeCache.parse(HOT + OTHERS);
    assertThat(cache.bytesByClass()).isEqualTo(Map.of("a.Hot", 80L, "a.Warm$Inner", 0L));
    assertThat(cache.bytes()).isEqualTo(80);
  }

  @Test
  void theEffortIncludesDiscardedCodeAndATenthOfTheProfilingCode() {
    assertThat(CodeCache.parse(HOT + OTHERS).effort()).isEqualTo(80 + 64 + 6);
  }

  @Test
  void copiesOfAClassDoNotRaiseItsPrice() {
    assertThat(CodeCache.parse(HOT + "1" + HOT).bytesByClass()).isEqualTo(Map.of("a.Hot", 64L));
  }

  @Test
  void aMethodThatWasCompiledAgainWasDiscarded() {
    CodeCache later = CodeCache.parse(OTHERS + "1" + HOT);
    assertThat(CodeCache.parse(HOT + OTHERS).bytesMissingIn(later)).isEqualTo(64);
  }
}
