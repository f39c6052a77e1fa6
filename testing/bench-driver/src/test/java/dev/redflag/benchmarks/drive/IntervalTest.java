package dev.redflag.benchmarks.drive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class IntervalTest {
  @Test
  void theIntervalIsThatOfTheLogarithms() {
    Interval interval = Interval.of(0.5, 2, 0.5, 2);
    assertThat(interval.mean()).isCloseTo(1, within(1e-9));
    // standard deviation ln 2 * sqrt(4/3), over 2, times 3.18
    double error = 3.18 * Math.log(2) * Math.sqrt(4 / 3.0) / 2;
    assertThat(interval.low()).isCloseTo(Math.exp(-error), within(1e-9));
    assertThat(interval.high()).isCloseTo(Math.exp(error), within(1e-9));
  }

  @Test
  void equalRatiosLeaveNoDoubt() {
    double[] ratios = new double[40];
    Arrays.fill(ratios, 1.25);
    Interval interval = Interval.of(ratios);
    for (double bound : new double[] {interval.mean(), interval.low(), interval.high()}) {
      assertThat(bound).isCloseTo(1.25, within(1e-9));
    }
    assertThat(Interval.of(1.25).high()).isCloseTo(1.25, within(1e-9));
  }
}
