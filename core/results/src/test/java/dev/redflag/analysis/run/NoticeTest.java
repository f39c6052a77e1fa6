package dev.redflag.analysis.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NoticeTest {
  @Test
  void aHintDisplacesOnlyThoseWithTheSameAdvice() {
    Notice first = new Notice(Notice.Kind.HINT, "A#a failed. Run it without the agent.");
    Notice second = new Notice(Notice.Kind.HINT, "B#b failed. Run it without the agent.");
    Notice other = new Notice(Notice.Kind.HINT, "A read may be stale. Add --weak-memory.");

    assertThat(Notice.merge(List.of(List.of(first), List.of(second, other), List.of(other))))
        .containsExactly(first, other);
  }
}
