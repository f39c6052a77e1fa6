package dev.redflag.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class DuetTest {
  @Test
  void bothJvmsGetTheSameNumberOfCores() throws IOException {
    assertThat(Duet.halves(List.of("Name:\tjava", "Cpus_allowed_list:\t2-4,8,10")))
        .containsExactly("2,3", "4,8");
  }

  @Test
  void oneCoreIsRejected() {
    assertThatIOException()
        .isThrownBy(() -> Duet.halves(List.of("Cpus_allowed_list:\t0")))
        .withMessageContaining("two cores");
  }
}
