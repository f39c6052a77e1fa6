package dev.redflag.analysis.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.race.EvidenceRecord.Role;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EvidenceTest {
  private static List<String> headingsOf(int waiters) {
    List<Evidence.Step> steps =
        IntStream.rangeClosed(0, waiters)
            .mapToObj(
                i ->
                    new Evidence.Step(
                        Role.WANTS,
                        "t" + i,
                        "a signal",
                        List.of(i == 0 ? "a.B.leave(B.java:9)" : "a.B.take(B.java:3)")))
            .toList();
    return new Evidence(List.of(), steps, null, null, null, Evidence.Status.NONE)
        .foldedSteps().stream().map(Map.Entry::getKey).toList();
  }

  @Test
  void manyEqualStacksAreShownOnceWithTheirCount() {
    assertThat(headingsOf(256))
        .containsExactly(
            "Thread \"t0\" wants a signal",
            "Thread \"t1\" wants a signal (as do 255 more threads)");
  }

  @Test
  void bothThreadsOfAPairAreShown() {
    assertThat(headingsOf(2)).hasSize(3);
  }
}
