package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.Size;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Writes results as the documents have them: a program a line, a detector a column, each cell the
 * slowdown with the memory in brackets. What failed is a dash, and left out of the mean.
 */
final class MarkdownTable {
  private static final String FAILED = "-";

  private final Results results;
  private final BenchOptions options;
  private final List<String> detectors;
  private final StringBuilder text = new StringBuilder();

  private MarkdownTable(Results results, BenchOptions options) {
    this.results = results;
    this.options = options;
    this.detectors = options.detectors().stream().map(DetectorSpec::label).toList();
  }

  static String of(Results results, BenchOptions options) {
    MarkdownTable table = new MarkdownTable(results, options);
    table.line("program", "plain, ms", options.detectors().stream().map(table::heading).toList());
    table.line("---", "---", Collections.nCopies(table.detectors.size(), "---"));
    table.part("kernels", program -> !BenchOptions.isReal(program));
    table.part("real programs", BenchOptions::isReal);
    return table.text.toString();
  }

  private String heading(DetectorSpec detector) {
    boolean smaller = detector.isSlow() && options.size() == Size.FULL;
    return "`" + detector.label() + "`" + (smaller ? ", quick inputs" : "");
  }

  /**
   * Some of the programs, and their means; one that leaves a program out says of how many it is.
   */
  private void part(String name, Predicate<String> within) {
    List<String> programs = options.kernels().stream().filter(within).toList();
    if (programs.isEmpty()) {
      return;
    }
    programs.forEach(this::program);
    Map<String, Results.Mean> means = results.meansOf(row -> within.test(row.benchmark()));
    List<String> cells = new ArrayList<>();
    for (String detector : detectors) {
      Results.Mean mean = means.get(detector);
      cells.add(
          mean == null
              ? FAILED
              : "**"
                  + cell(mean.slowdown(), mean.memoryRatio())
                  + "**"
                  + (mean.rows() < programs.size() ? " of " + mean.rows() : ""));
    }
    line("**" + name + "**", "", cells);
  }

  private void program(String name) {
    String plain = FAILED;
    Map<String, String> cells = new HashMap<>();
    for (Row row : results.rows()) {
      if (row.benchmark().equals(name)) {
        plain = row.size() == options.size() ? number(row.baseMs()) : plain;
        cells.put(row.detector(), cell(row.slowdown(), row.memoryRatio()));
      }
    }
    line(
        "`" + name + "`",
        plain,
        detectors.stream().map(d -> cells.getOrDefault(d, FAILED)).toList());
  }

  private void line(String program, String plain, List<String> cells) {
    text.append("| " + program + " | " + plain + " |");
    cells.forEach(cell -> text.append(" " + cell + " |"));
    text.append('\n');
  }

  private static String cell(double slowdown, double memory) {
    return number(slowdown) + " (" + number(memory) + ")";
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, value < 9.95 ? "%.1f" : "%.0f", value);
  }
}
