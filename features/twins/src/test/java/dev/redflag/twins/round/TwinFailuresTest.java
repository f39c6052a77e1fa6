package dev.redflag.twins.round;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.thread.TestCase;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

class TwinFailuresTest {
  private static final class UnnecessaryStubbingException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private final TestCase test = new TestCase("a.ShopTest#sells", false, 0);
  private final Twin first = new Twin(0, test, twin -> {});
  private final Twin second = new Twin(1, test, twin -> {});
  private final Throwable failure = new AssertionError("sold twice");

  @Test
  void aFailureOutweighsASkipAndAnUnusedStubIsNone() {
    first.failure = new TestAbortedException();
    second.failure = failure;
    assertThat(TwinFailures.of(first, second, false)).isSameAs(failure);
    first.failure = null;
    second.failure = new UnnecessaryStubbingException();
    assertThat(TwinFailures.of(first, second, false)).isNull();
  }

  @Test
  void aStandInMayThrowWhatTheFrameworkHasExpectedOfTheFirstTwin() {
    first.thrown = new IllegalStateException();
    second.failure = new IllegalStateException();
    assertThat(TwinFailures.of(first, second, true)).isNull();
    assertThat(TwinFailures.of(first, second, false)).isSameAs(second.failure);
  }

  @Test
  void aFailureNamesWhatRedflagHasChanged() {
    assertThat(TwinFailures.explain(failure, List.of(), false)).isSameAs(failure);
    assertThat(TwinFailures.explain(failure, List.of("a.Desk"), false))
        .hasMessageContaining("replaced one twin's instance of a.Desk")
        .hasCause(failure);
    assertThat(TwinFailures.explain(failure, List.of(), true))
        .hasMessageContaining("the fixture of the first");
  }
}
