package dev.redflag.benchmarks.drive;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** The geometric mean of ratios with its 95% confidence interval, if they are log-normal. */
@NullMarked
public record Interval(double mean, double low, double high) {
  /** Two-sided 97.5% quantiles of Student's t, from one degree of freedom on; then about 2. */
  private static final double[] STUDENT = {
    12.71, 4.30, 3.18, 2.78, 2.57, 2.45, 2.36, 2.31, 2.26, 2.23, 2.20, 2.18, 2.16, 2.14, 2.13, 2.12,
    2.11, 2.10, 2.09, 2.09
  };

  /** Computes the interval. It has no width if there is one ratio, or one that is not finite. */
  public static Interval of(double... ratios) {
    int n = ratios.length;
    double mean = Arrays.stream(ratios).map(Math::log).average().orElse(Double.NaN);
    double squares = Arrays.stream(ratios).map(r -> Math.pow(Math.log(r) - mean, 2)).sum();
    double error = 0;
    if (n > 1 && Double.isFinite(mean)) {
      error = STUDENT[Math.min(n - 1, STUDENT.length) - 1] * Math.sqrt(squares / (n - 1) / n);
    }
    return new Interval(Math.exp(mean), Math.exp(mean - error), Math.exp(mean + error));
  }
}
