package dev.redflag.benchmarks.drive.papers;

import dev.redflag.benchmarks.Kernels;
import dev.redflag.benchmarks.drive.Fork;
import dev.redflag.benchmarks.drive.Interval;
import dev.redflag.benchmarks.drive.UsageException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** DataCollider (OSDI 2010): what each sampling rate and each choice of sites costs and finds. */
final class DataColliderPaper {
  static final String RATES =
      "datacollider/rate=0,datacollider/rate=10/budget=5%,datacollider/rate=100/budget=20%,"
          + "datacollider/rate=1000/budget=100%";
  static final String BOTH_CHOICES =
      RATES + RATES.substring(RATES.indexOf(',')).replace("/rate", "/choice=uniform/rate");
  private static final String INSTRUMENTING = "both in thousandths of the run";

  private final Experiment e;

  private DataColliderPaper(Experiment e) {
    this.e = e;
  }

  static void run(Experiment e) throws IOException, InterruptedException, UsageException {
    e.time("stats=on");
    e.measure();
    new DataColliderPaper(e).report();
  }

  private void report() throws IOException {
    Table cost = e.table("datacollider-overhead", "setting", e.settings());
    Table races = e.table("datacollider-races", "setting", e.settings());
    cost.column("samples per second", "%.1f", this::samplesPerSecond);
    cost.column("paused", "%.1f%%", s -> mean(s, f -> f.counter(Fork.WAITED) / 10));
    cost.column("instrumenting", "%.1f%%", s -> mean(s, f -> f.counter(INSTRUMENTING) / 10));
    for (String p : e.options.kernels()) {
      cost.column("`" + p + "`", "%.2f", s -> e.ratio(s, this::meanMs).applyAsDouble(p));
      races.column("`" + p + "`", "%.0f", s -> e.plan.get(p, s).median(f -> f.findings().size()));
    }
    cost.column("mean", "%.2f", s -> slowdown(s).mean());
    if (e.options.forks() * e.options.kernels().size() > 1) {
      cost.column("95% from", "%.2f", s -> slowdown(s).low());
      cost.column("to", "%.2f", s -> slowdown(s).high());
    }
    races.column("total", "%.0f", s -> sum(s, f -> f.findings().size()));
    races.column("planted variables", "%.0f", s -> sum(s, this::planted));
    Plot byRate = e.plot("datacollider-overhead", "samples per second", List.of(), "overhead, %");
    Plot byCost = e.plot("datacollider-races", "overhead, %", List.of(), "races");
    for (String setting : e.settings()) {
      String choice = setting.contains("choice=uniform") ? "uniform" : "suspects";
      double overhead = 100 * (slowdown(setting).mean() - 1);
      byRate.add(choice, samplesPerSecond(setting), overhead);
      byCost.add(choice, overhead, sum(setting, f -> f.findings().size()));
    }
  }

  private double planted(Fork fork) {
    List<String> intended = Kernels.named(fork.measurement().benchmark()).intendedRaces();
    return (double) intended.stream().filter(fork.findings()::contains).count();
  }

  private double samplesPerSecond(String setting) {
    ToDoubleFunction<Fork> millis =
        f -> e.options.warmUpMs(f.measurement().benchmark()) + e.options.measureMs();
    return mean(setting, fork -> 1000 * fork.counter("sites fired") / millis.applyAsDouble(fork));
  }

  private Interval slowdown(String setting) {
    Stream<String> programs = e.options.kernels().stream();
    return Interval.of(programs.flatMapToDouble(p -> e.ratios(p, setting, this::meanMs)).toArray());
  }

  private double sum(String setting, ToDoubleFunction<Fork> figure) {
    return e.options.kernels().stream().mapToDouble(e.median(setting, figure)).sum();
  }

  private double mean(String setting, ToDoubleFunction<Fork> figure) {
    return sum(setting, figure) / e.options.kernels().size();
  }

  /** Instrumenting a batch of classes delays only a few rounds, which a median would hide. */
  private double meanMs(Fork fork) {
    return Arrays.stream(fork.measurement().millis()).average().orElseThrow();
  }
}
