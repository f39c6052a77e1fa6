package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.Size;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Writes results as the documents have them: a program a line, a detector a column, each cell the
 * slowdown with the memory in brackets. What failed is a dash, and left out of the mean.
 */
final class MarkdownTable {
  private final Results results;
  private final BenchOptions options;
  private final StringBuilder text = new StringBuilder();

  private MarkdownTable(Results results, BenchOptions options) {
    this.results = results;
    this.options = options;
  }

  static String of(Results results, BenchOptions options) {
    MarkdownTable table = new MarkdownTable(results, options);
    String smaller = options.size() == Size.FULL ? ", quick inputs" : "";
    table.line("program", "plain, ms", d -> "`" + d.label() + "`" + (d.isSlow() ? smaller : ""));
    table.line("---", "---", detector -> "---");
    table.part("kernels", program -> !BenchOptions.isReal(program));
    table.part("real programs", BenchOptions::isReal);
    return table.text.toString();
  }

  /** Some programs, and their means; one that leaves a program out says of how many it is. */
  private void part(String name, Predicate<String> within) {
    List<String> programs = options.kernels().stream().filter(within).toList();
    for (String program : programs) {
      String plain =
          results.rows().stream()
              .filter(row -> row.benchmark().equals(program) && row.size() == options.size())
              .map(row -> number(row.plain().medianMs()))
              .findFirst()
              .orElse("-");
      line("`" + program + "`", plain, cells(List.of(program), ""));
    }
    if (!programs.isEmpty()) {
      line("**" + name + "**", "", cells(programs, "**"));
    }
  }

  private Function<DetectorSpec, String> cells(List<String> programs, String emphasis) {
    Map<String, Results.Mean> means = results.meansOf(row -> programs.contains(row.benchmark()));
    return detector -> {
      Results.Mean mean = means.get(detector.label());
      if (mean == null) {
        return "-";
      }
      String cell = number(mean.slowdown()) + " (" + number(mean.memoryRatio()) + ")";
      return emphasis
          + cell
          + emphasis
          + (mean.rows() < programs.size() ? " of " + mean.rows() : "");
    };
  }

  private void line(String program, String plain, Function<DetectorSpec, String> cell) {
    text.append("| " + program + " | " + plain + " |");
    options.detectors().forEach(detector -> text.append(" " + cell.apply(detector) + " |"));
    text.append('\n');
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, value < 9.95 ? "%.1f" : "%.0f", value);
  }
}
