package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.load.Window;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Prints the results of {@link BudgetBench} as overheads with 95% confidence intervals. A pair of
 * JVMs is one observation, because the windows of a JVM share its compiled code.
 */
@NullMarked
final class BudgetTable {
  private static final String HEAD =
      "program  window pairs  time per request, %     CPU per request, %      p99 latency, %"
          + "            pauses  paused";

  /** The ratios in each window of one pair of JVMs, and the agent's counters for the whole run. */
  record Sample(List<Window> ratios, Map<String, Long> statistics) {}

  private final PrintStream out;
  private final List<Sample> all = new ArrayList<>();

  BudgetTable(PrintStream out) {
    this.out = out;
  }

  void printHeader(String setting) {
    all.clear();
    out.println(setting);
    out.println(HEAD);
  }

  void printProgram(String program, List<Sample> samples) {
    all.addAll(samples);
    printRows(program, samples);
  }

  /** Prints the rows for all samples since the header. */
  void printTotal() {
    printRows("all", all);
  }

  private void printRows(String name, List<Sample> samples) {
    for (int window = 0; window < samples.get(0).ratios().size(); window++) {
      out.printf(
          "%-8s %6s %5s  %-23s %-23s %-25s %6s %7s%n",
          name,
          window + 1,
          samples.size(),
          overhead(samples, window, Window::elapsed),
          overhead(samples, window, Window::cpu),
          overhead(samples, window, Window::p99),
          Math.round(mean(samples, "waits")),
          String.format(Locale.ROOT, "%.1f%%", mean(samples, Fork.WAITED) / 10));
    }
  }

  private static String overhead(List<Sample> samples, int window, ToDoubleFunction<Window> cost) {
    Interval i =
        Interval.of(samples.stream().map(s -> s.ratios().get(window)).mapToDouble(cost).toArray());
    String bounds = " (" + percent(i.low()) + " to " + percent(i.high()) + ")";
    return percent(i.mean()) + (samples.size() < 2 ? "" : bounds);
  }

  private static String percent(double ratio) {
    return String.format(Locale.ROOT, "%.1f", 100 * (ratio - 1));
  }

  private static double mean(List<Sample> samples, String counter) {
    return samples.stream()
        .mapToLong(sample -> sample.statistics().getOrDefault(counter, 0L))
        .average()
        .orElse(0);
  }
}
