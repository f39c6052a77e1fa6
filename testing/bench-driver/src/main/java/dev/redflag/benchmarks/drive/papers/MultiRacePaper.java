package dev.redflag.benchmarks.drive.papers;

import dev.redflag.benchmarks.drive.BenchOptions;
import dev.redflag.benchmarks.drive.DetectorSpec;
import dev.redflag.benchmarks.drive.Fork;
import dev.redflag.benchmarks.drive.UsageException;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** MultiRace (PPoPP 2003): the sweeps over the number of threads and over the granularity. */
final class MultiRacePaper {
  private static final List<String> THREADS = List.of("1", "2", "4", "8", "16", "32", "64");

  /** In the paper, an object is never divided. */
  private static final String BLOCKS = "multirace:objects:array=";

  static final String GRANULARITIES =
      Stream.of("1", "4", "16", "64", "256", "whole")
          .map(elements -> BLOCKS + elements)
          .collect(Collectors.joining(","));

  /** The paper's default units, which its sweep over threads uses. */
  private static final DetectorSpec COARSE = new DetectorSpec(BLOCKS + "whole", List.of());

  private final Experiment e;

  private MultiRacePaper(Experiment e) {
    this.e = e;
  }

  static void run(Experiment e) throws IOException, InterruptedException, UsageException {
    for (String threads : THREADS) {
      BenchOptions options = e.withThreads(threads);
      options
          .kernels()
          .forEach(p -> e.time(p + " --threads " + threads, p, options, List.of(COARSE)));
    }
    e.time();
    e.measure();
    MultiRacePaper paper = new MultiRacePaper(e);
    ToDoubleFunction<String> coarse = e.ratio(COARSE.label(), Fork::medianMs);
    paper.sweep("threads", THREADS, n -> p -> coarse.applyAsDouble(p + " --threads " + n));
    paper.sweep("granularity", e.settings(), setting -> e.ratio(setting, Fork::medianMs));
    paper.sweep("races", e.settings(), setting -> e.median(setting, f -> f.accurate().size()));
  }

  /** Adds a table and a plot, with a figure for each step and program. */
  private void sweep(
      String name, List<String> steps, Function<String, ToDoubleFunction<String>> figures)
      throws IOException {
    boolean isCount = name.equals("races");
    String xTitle = name.equals("threads") ? name : "array elements per unit";
    List<String> labels = steps.stream().map(step -> step.replace(BLOCKS, "")).toList();
    Table table = e.table("multirace-" + name);
    Plot plot =
        e.plot("multirace-" + name, xTitle, labels, isCount ? "racy variables" : "slowdown");
    for (int i = 0; i < steps.size(); i++) {
      ToDoubleFunction<String> figure = figures.apply(steps.get(i));
      table.column(labels.get(i), isCount ? "%.0f" : "%.1f", figure);
      for (String program : e.options.kernels()) {
        plot.add(program, i, figure.applyAsDouble(program));
      }
    }
  }
}
