package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.Measurement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * The forks of one program under one detector, or plain. Their figures are infinite if a fork timed
 * out, and NaN if one failed otherwise or none ran.
 */
public final class Samples {
  private final List<Fork> forks = new ArrayList<>();
  private Fork.FailedException failure;

  void add(Fork fork) {
    forks.add(fork);
  }

  void fail(Fork.FailedException cause) {
    failure = cause;
    forks.clear();
  }

  boolean hasFailed() {
    return failure != null;
  }

  /** Returns the forks; none after a failure. */
  public List<Fork> forks() {
    return List.copyOf(forks);
  }

  /** Returns the median of a figure over the forks. */
  public double median(ToDoubleFunction<Fork> figure) {
    if (forks.isEmpty()) {
      return failure instanceof Fork.TimedOutException ? Double.POSITIVE_INFINITY : Double.NaN;
    }
    return Measurement.median(forks.stream().mapToDouble(figure).toArray());
  }

  /** Returns a figure of each fork, divided by that of the plain fork of the same repetition. */
  public DoubleStream ratios(Samples plain, ToDoubleFunction<Fork> figure) {
    if (plain.forks.isEmpty() || forks.isEmpty()) {
      return DoubleStream.of((plain.forks.isEmpty() ? plain : this).median(figure));
    }
    double[] ratios = forks.stream().mapToDouble(figure).toArray();
    Arrays.setAll(ratios, i -> ratios[i] / figure.applyAsDouble(plain.forks.get(i)));
    return Arrays.stream(ratios);
  }

  /** The median over the forks of each fork's median. */
  double medianMs() {
    return median(Fork::medianMs);
  }

  /** Returns the lowest and the highest of the forks' medians. */
  DoubleSummaryStatistics rangeMs() {
    return forks.stream().mapToDouble(Fork::medianMs).summaryStatistics();
  }

  /** The interquartile range of all measured runs over their median. */
  double spread() {
    double[] all =
        forks.stream().flatMapToDouble(f -> Arrays.stream(f.measurement().millis())).toArray();
    Arrays.sort(all);
    double range = quantile(all, 0.75) - quantile(all, 0.25);
    return range / Measurement.median(all);
  }

  /** A quantile of sorted numbers, interpolated. */
  static double quantile(double[] sorted, double share) {
    double place = share * (sorted.length - 1);
    int below = (int) place;
    int above = Math.min(below + 1, sorted.length - 1);
    return sorted[below] + (place - below) * (sorted[above] - sorted[below]);
  }

  /** The variables that were found to race, in any fork. */
  List<String> variables() {
    return forks.stream().flatMap(fork -> fork.findings().stream()).distinct().sorted().toList();
  }
}
