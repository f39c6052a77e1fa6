package dev.redflag.twins.round;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReachedCodeTest {
  @ParameterizedTest
  @CsvSource({
    // methods of both twins, methods of only the first, ended by an assertion, ended early
    "0, 0, false, true",
    "0, 1, true, true",
    "1, 1, false, true",
    "1, 0, false, false",
    "2, 1, true, false",
    "1, 5, true, true"
  })
  void aTwinThatMissesTheCodeUnderTestHasEndedEarly(
      int common, int missed, boolean byAssertion, boolean early) {
    ReachedCode reached = new ReachedCode();
    for (int site = 0; site < common + missed; site++) {
      assertThat(reached.add(site, 0b01)).isFalse();
      if (site < common) {
        assertThat(reached.add(site, 0b10)).isTrue();
      }
    }
    assertThat(reached.endedEarly(1, byAssertion)).isEqualTo(early);
  }
}
