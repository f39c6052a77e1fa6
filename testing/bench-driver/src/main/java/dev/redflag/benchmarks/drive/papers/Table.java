package dev.redflag.benchmarks.drive.papers;

import dev.redflag.benchmarks.drive.Interval;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * A Markdown table of our figures, with the paper's figure in parentheses if it has the same row
 * and column. The paper's other programs follow ours. An infinite figure is a timeout, and NaN a
 * failure.
 */
final class Table {
  private record Column(String heading, String format, ToDoubleFunction<String> figure) {}

  private final PaperFigures paper;
  private final String heading;
  private final List<String> rows;
  private final List<Column> columns = new ArrayList<>();
  private final List<String> summaries = new ArrayList<>();

  Table(PaperFigures paper, String heading, List<String> rows) {
    this.paper = paper;
    this.heading = heading;
    this.rows = rows;
  }

  /** Adds a column, whose figures are a function of the name of the row. */
  void column(String name, String format, ToDoubleFunction<String> figure) {
    columns.add(new Column(name, format, figure));
  }

  /** Adds a last row that combines some rows. A cell says so if it lacks some of their figures. */
  void summary(String name, Predicate<String> included, ToDoubleFunction<DoubleStream> combine) {
    List<String> some = rows.stream().filter(included).toList();
    Function<Column, String> cell =
        column -> {
          double[] known =
              some.stream().mapToDouble(column.figure).filter(Double::isFinite).toArray();
          String count = known.length < some.size() ? " of " + known.length : "";
          return known.length == 0
              ? "-"
              : cell(name, column, combine.applyAsDouble(Arrays.stream(known)), count);
        };
    summaries.add(line("**" + name + "**", cell));
  }

  void geometricMean() {
    summary("mean", row -> true, figures -> Interval.of(figures.toArray()).mean());
  }

  void total() {
    summary("total", row -> true, DoubleStream::sum);
  }

  boolean isComplete() {
    return columns.stream()
        .allMatch(c -> rows.stream().mapToDouble(c.figure).allMatch(Double::isFinite));
  }

  String markdown() {
    StringBuilder text = new StringBuilder(paper.caption() + "\n\n");
    text.append(line(heading, Column::heading)).append(line("---", column -> "---:"));
    for (String row : rows) {
      text.append(line("`" + row + "`", c -> cell(row, c, c.figure.applyAsDouble(row), "")));
    }
    summaries.forEach(text::append);
    paper.rows().stream()
        .filter(row -> row.startsWith("*"))
        .forEach(row -> text.append(line(row, column -> paper.cell(row, column.heading))));
    return text.toString();
  }

  private String cell(String row, Column column, double figure, String suffix) {
    String gap = Double.isNaN(figure) ? "failed" : "timeout";
    String ours = Double.isFinite(figure) ? String.format(Locale.ROOT, column.format, figure) : gap;
    String theirs = paper.cell(row, column.heading);
    return ours + suffix + (theirs.isEmpty() ? "" : " (" + theirs + ")");
  }

  private String line(String first, Function<Column, String> cell) {
    return "| " + first + " | " + String.join(" | ", columns.stream().map(cell).toList()) + " |\n";
  }
}
