package dev.redflag.agent.tests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TestFailuresTest {
  private static final StackTraceElement OTHER =
      new StackTraceElement("SpecHelper", "run", "SpecHelper.kt", 3);
  private static final StackTraceElement CLOSURE =
      new StackTraceElement("Spec$1$2", "invoke", "Spec.kt", 7);

  @Test
  void aClosureGivesTheLineOfATestWithoutAMethod() {
    assertThat(TestFailures.frameOf("Spec", "adds twice", List.of(OTHER, CLOSURE)))
        .hasToString("Spec.adds twice(Spec.kt:7)");
  }

  @Test
  void theTestMethodIsPreferred() {
    StackTraceElement test = new StackTraceElement("Spec", "adds", "Spec.kt", 9);

    assertThat(TestFailures.frameOf("Spec", "adds", List.of(CLOSURE, test))).isEqualTo(test);
  }
}
