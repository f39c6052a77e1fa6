package dev.redflag.explore.tests;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

class MarkWatcherTest {
  private static boolean sees(String... constants) {
    ClassWriter file = new ClassWriter(0);
    file.visit(Opcodes.V17, 0, "T", null, "java/lang/Object", null);
    for (String constant : constants) {
      file.newConst((long) constant.length()); // It takes two entries.
      file.newUTF8(constant);
    }
    MarkWatcher watcher = new MarkWatcher();
    watcher.transform(ClassLoader.getSystemClassLoader(), "T", null, null, file.toByteArray());
    return watcher.hasSeenMark();
  }

  @Test
  void theAnnotationIsFoundAtEveryOffset() {
    String noise = "Ldev/redflag/junit/Explor\u00e9;Ldev/redflag/junit/".repeat(2);
    for (int i = 0; i <= noise.length(); i++) {
      assertThat(sees(noise.substring(0, i), "Ldev/redflag/junit/Explore;", noise.substring(i)))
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
