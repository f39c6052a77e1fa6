package dev.redflag.twins.round;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatienceTest {
  @ParameterizedTest
  @CsvSource({
    "1, COMPUTING, AT_GATE, 0, 50000, WAIT",
    "1, COMPUTING, ACTIVE, 0, 61000, GIVE_UP",
    "1, WAITING, ACTIVE, 0, 50000, WAIT",
    "1, WAITING, AT_GATE, 0, 1100, OPEN_GATE",
    "1, WAITING, AT_GATE, 5000, 6000, WAIT",
    "1, WAITING, ENDED, 0, 2100, GIVE_UP",
    "3, WAITING, ENDED, 0, 2100, WAIT",
    "1, STUCK, ACTIVE, 0, 9000, WAIT",
    "1, STUCK, ACTIVE, 0, 11000, GIVE_UP"
  })
  void aTwinGetsMoreTimeIfItComputesOrIfTheOtherWasSlowToo(
      int factor,
      Patience.Activity activity,
      Patience.Other other,
      long lead,
      long lag,
      Patience.Action expected) {
    assertThat(new Patience(factor).decide(activity, other, lead, lag, lag)).isEqualTo(expected);
  }
}
