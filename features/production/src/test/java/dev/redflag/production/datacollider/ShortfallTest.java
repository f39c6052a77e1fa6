package dev.redflag.production.datacollider;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShortfallTest {
  private static final long SECOND = 1_000_000_000L;

  private final Shortfall run = new Shortfall(10, 0);
  private final List<String> warnings = new ArrayList<>();
  private long seconds;
  private long samples;

  private void runFor(int minutes, int samplesPerSecond) {
    for (int i = 0; i < 60 * minutes; i++) {
      seconds++;
      samples += samplesPerSecond;
      String warning = run.update(seconds * SECOND, samples);
      if (warning != null) {
        warnings.add(warning);
      }
    }
  }

  private static String describe(long samples, long seconds, double rate) {
    Shortfall whole = new Shortfall(rate, 0);
    whole.update(seconds * SECOND, samples);
    return whole.describeRun();
  }

  @Test
  void onlyALongRunWithFarTooFewSamplesIsReported() {
    assertThat(describe(5, 120, 10)).contains("only 5 samples in 120 s");
    assertThat(describe(24, 120, 10)).isNull();
    assertThat(describe(5, 120, 0.1)).isNull();
    assertThat(describe(1, 10, 10)).isNull();
  }

  @Test
  void aGapAfterAGoodHourIsReportedInItsSecondMinute() {
    runFor(60, 10);
    runFor(1, 0);
    assertThat(warnings).isEmpty();

    runFor(1, 0);
    assertThat(warnings).singleElement().asString().contains("0 samples in the last 2 minutes");
  }

  @Test
  void aGoodHourDoesNotHideTheHoursWithoutASample() {
    runFor(60, 10);
    runFor(180, 0);

    assertThat(run.describeRun()).contains("almost no samples in 180 of 240 minutes");
    assertThat(warnings).hasSize(3);
    assertThat(warnings.get(2)).contains("in the last 122 minutes");
  }

  @Test
  void aLoadThatComesAndGoesGetsOneWarningPerHour() {
    for (int i = 0; i < 10; i++) {
      runFor(3, 10);
      runFor(3, 0);
    }

    assertThat(warnings).hasSize(1);
    assertThat(run.describeRun()).contains("in 30 of 60 minutes");
  }

  @Test
  void aSinglePoorMinuteIsNotReported() {
    runFor(1, 0);
    runFor(5, 1);
    runFor(1, 0);
    runFor(5, 1);

    assertThat(warnings).isEmpty();
    assertThat(run.describeRun()).isNull();
  }
}
