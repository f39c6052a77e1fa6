package dev.redflag.benchmarks.drive.papers;

import dev.redflag.benchmarks.drive.BenchOptions;
import dev.redflag.benchmarks.drive.DetectorSpec;
import dev.redflag.benchmarks.drive.Fork;
import dev.redflag.benchmarks.drive.Interval;
import dev.redflag.benchmarks.drive.Plan;
import dev.redflag.benchmarks.drive.Results;
import dev.redflag.benchmarks.drive.UsageException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** One run of a paper's experiment: its options, its JVMs, and its tables and plots. */
final class Experiment {
  final BenchOptions options;
  final Path root;
  final Path directory;
  final Plan plan = new Plan();
  private final String defaults;
  private final List<String> words;
  private final List<Table> tables = new ArrayList<>();
  private final Map<String, Plot> plots = new LinkedHashMap<>();
  private List<Results.Failure> failures = List.of();

  Experiment(String defaults, List<String> words, Path root, Path directory) throws UsageException {
    this.options = BenchOptions.parse(defaults, words, root).requireWholePrograms("the experiment");
    this.root = root;
    this.directory = directory;
    this.defaults = defaults;
    this.words = words;
  }

  BenchOptions withThreads(String threads) throws UsageException {
    return BenchOptions.parse(
        defaults, Stream.concat(words.stream(), Stream.of("--threads", threads)).toList(), root);
  }

  /** Plans timed JVMs of each program, plain and under each detector with further switches. */
  void time(String... switches) {
    options.kernels().forEach(p -> time(p, p, options, options.detectors(), switches));
  }

  void time(String key, String program, BenchOptions o, List<DetectorSpec> all, String... more) {
    Plan.Jobs jobs =
        (d, n) -> () -> Fork.run(o, program, o.size(), d == null ? null : d.with(more));
    plan.alternate(key, all, o.forks(), jobs);
  }

  /** Plans one round of a program, for its findings and counters. */
  void count(String program, String setting, DetectorSpec detector) {
    plan.add(program, setting, () -> Fork.whole(options, program, detector, 1));
  }

  void measure() throws IOException, InterruptedException, UsageException {
    failures = plan.run();
  }

  List<String> settings() {
    return options.detectors().stream().map(DetectorSpec::label).toList();
  }

  /** Returns a function from a program to a figure of its JVMs under a setting. */
  ToDoubleFunction<String> median(String setting, ToDoubleFunction<Fork> figure) {
    return program -> plan.get(program, setting).median(figure);
  }

  /** Returns a function from a program to the ratio of a figure to that of the plain JVMs. */
  ToDoubleFunction<String> ratio(String setting, ToDoubleFunction<Fork> figure) {
    return program -> Interval.of(ratios(program, setting, figure).toArray()).mean();
  }

  DoubleStream ratios(String program, String setting, ToDoubleFunction<Fork> figure) {
    return plan.get(program, setting).ratios(plan.get(program, Plan.PLAIN), figure);
  }

  /** Adds a table with a row per program. */
  Table table(String id) throws IOException {
    return table(id, "program", options.kernels());
  }

  Table table(String id, String heading, List<String> rows) throws IOException {
    Table table = new Table(PaperFigures.read(id), heading, rows);
    tables.add(table);
    return table;
  }

  Plot plot(String id, String xTitle, List<String> labels, String yTitle) {
    return plots.computeIfAbsent(id, key -> new Plot(xTitle, labels, yTitle));
  }

  /** Prints and saves the results. Returns 1 if a figure is missing, and otherwise 0. */
  int finish(String heading, PrintStream out) throws IOException {
    String markdown = heading + String.join("\n", tables.stream().map(Table::markdown).toList());
    out.println(markdown);
    Files.writeString(Files.createDirectories(directory).resolve("tables.md"), markdown);
    if (options.markdown() != null) {
      Files.writeString(options.markdown(), markdown);
    }
    for (Map.Entry<String, Plot> plot : plots.entrySet()) {
      Files.writeString(directory.resolve(plot.getKey() + ".svg"), plot.getValue().svg());
    }
    failures.forEach(out::println);
    out.println("Saved in " + directory);
    return failures.isEmpty() && tables.stream().allMatch(Table::isComplete) ? 0 : 1;
  }
}
