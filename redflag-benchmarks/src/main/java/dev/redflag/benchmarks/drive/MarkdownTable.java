package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.Group;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Writes results as the documents have them: a program a line, a detector a column, each cell the
 * slowdown with the memory in brackets.
 */
final class MarkdownTable {
  private static final String FAILED = "-";

  private final Results results;
  private final List<String> detectors;
  private final StringBuilder text = new StringBuilder();

  private MarkdownTable(Results results) {
    this.results = results;
    this.detectors =
        Stream.concat(
                results.rows().stream().map(Row::detector),
                results.failures().stream().map(Results.Failure::detector))
            .filter(Objects::nonNull)
            .distinct()
            .toList();
  }

  static String of(Results results) {
    MarkdownTable table = new MarkdownTable(results);
    table.line("program", "plain, ms", table.detectors.stream().map(d -> "`" + d + "`").toList());
    table.line("---", "---", Collections.nCopies(table.detectors.size(), "---"));
    table.part("kernels", row -> row.group() != Group.REAL);
    table.part("real programs", row -> row.group() == Group.REAL);
    return table.text.toString();
  }

  /**
   * Some of the programs, and their means; one that leaves a program out says of how many it is.
   */
  private void part(String name, Predicate<Row> within) {
    List<String> programs =
        results.rows().stream().filter(within).map(Row::benchmark).distinct().toList();
    if (programs.isEmpty()) {
      return;
    }
    programs.forEach(this::program);
    Map<String, Results.Mean> means = results.meansOf(within);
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
    List<Row> rows = results.rows().stream().filter(row -> row.benchmark().equals(name)).toList();
    List<String> cells = new ArrayList<>(Collections.nCopies(detectors.size(), FAILED));
    for (Row row : rows) {
      cells.set(detectors.indexOf(row.detector()), cell(row.slowdown(), row.memoryRatio()));
    }
    line("`" + name + "`", number(rows.get(0).baseMs()), cells);
  }

  private void line(String program, String plain, List<String> cells) {
    text.append("| " + program + " | " + plain + " | " + String.join(" | ", cells) + " |\n");
  }

  private static String cell(double slowdown, double memory) {
    return number(slowdown) + " (" + number(memory) + ")";
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, value < 9.95 ? "%.1f" : "%.0f", value);
  }
}
