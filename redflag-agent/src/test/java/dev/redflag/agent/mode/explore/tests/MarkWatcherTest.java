package dev.redflag.agent.mode.explore.tests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MarkWatcherTest {
  private static boolean sees(String content) {
    MarkWatcher watcher = new MarkWatcher();
    watcher.transform(
        ClassLoader.getSystemClassLoader(),
        "T",
        null,
        null,
        content.getBytes(StandardCharsets.UTF_8));
    return watcher.hasSeenMark();
  }

  @Test
  void theAnnotationIsFoundAtEveryOffset() {
    String noise = "Ldev/redflag/junit/Explor\u00e9;Ldev/redflag/junit/".repeat(2);
    for (int i = 0; i <= noise.length(); i++) {
      assertThat(sees(noise.substring(0, i) + "Ldev/redflag/junit/Explore;" + noise.substring(i)))
          .isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "Ldev/redflag/junit/DisabledUnderRedflag;", "Ldev/redflag/junit/Explorer;"})
  void otherClassesLeaveTheExplorerIdle(String content) {
    assertThat(sees(content)).isFalse();
  }
}
