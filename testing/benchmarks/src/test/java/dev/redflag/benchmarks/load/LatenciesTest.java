package dev.redflag.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import org.junit.jupiter.api.Test;

class LatenciesTest {
  @Test
  void aWindowHasOnlyItsOwnRequests() {
    Latencies latencies = new Latencies();
    for (int i = 1; i <= 100; i++) {
      latencies.record(i == 100 ? 9_000_000 : i * 1_000L);
    }
    Window first = latencies.endWindow(500, 700);
    assertThat(first.elapsed()).isEqualTo(5);
    assertThat(first.cpu()).isEqualTo(7);
    assertThat(first.p99()).isCloseTo(99_000, withinPercentage(1));
    assertThat(Window.parse(List.of("other output", first.toLine()))).containsExactly(first);

    latencies.record(1);
    assertThat(latencies.endWindow(500, 700)).isEqualTo(new Window(500, 700, 1));
  }
}
