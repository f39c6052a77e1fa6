package dev.redflag.twins.round;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeetingsTest {
  @ParameterizedTest
  @CsvSource({
    "false, 200, 5000, false",
    "false, 400, 5000, true",
    "true, 400, 5000, false",
    "false, 3000, 100, false",
    "false, 11000, 100, true"
  })
  void aThreadWaitsLongerWhileClassesAreLoaded(
      boolean isTwin, long waitedMillis, long millisSinceLoad, boolean stops) {
    assertThat(
            Meetings.hasWaitedInVain(isTwin, waitedMillis * 1_000_000, millisSinceLoad * 1_000_000))
        .isEqualTo(stops);
  }
}
