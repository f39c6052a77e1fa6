package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.Group;
import java.util.Locale;

/** Writes results as a table for a terminal. */
final class TextTable {
  private static final String HEAD =
      "benchmark    size  detector                   plain ms         ms    +-%%  slowdown     cpu"
          + "  memory  warnings  %s";
  private static final String ROW =
      "%-12s %-5s %-24s %10.1f %10.1f %6.0f %9.2f %7.2f %7.2f %9s  %s";
  private static final String MEAN = "%-12s %-5s %-24s %38.2f %7.2f %7.2f";

  private final StringBuilder text = new StringBuilder();

  private TextTable() {}

  static String of(Results results) {
    TextTable table = new TextTable();
    table.line(HEAD, results.rows().stream().allMatch(r -> range(r).isEmpty()) ? "" : "range");
    results.rows().forEach(table::row);
    for (Group group : Group.values()) {
      results.means(group).forEach((d, mean) -> table.mean("mean " + group.label(), d, mean));
    }
    results.means(null).forEach((detector, mean) -> table.mean("mean of all", detector, mean));
    for (Row row : results.rows()) {
      String who = row.detector() + " on " + row.benchmark();
      row.unexpected()
          .forEach(v -> table.line("%s warns of %s, which is not meant to race", who, v));
      row.missed()
          .forEach(v -> table.line("%s does not warn of %s, which races on purpose", who, v));
    }
    results.failures().forEach(failure -> table.line("%s", failure));
    return table.text.toString();
  }

  private void row(Row row) {
    line(
        ROW,
        row.benchmark(),
        row.size().label(),
        row.detector(),
        row.plain().medianMs(),
        row.woven().medianMs(),
        100 * row.woven().spread(),
        row.slowdown(),
        row.cpuRatio(),
        row.memoryRatio(),
        row.warnings() + marks(row),
        range(row));
  }

  private void mean(String label, String detector, Results.Mean m) {
    line(MEAN, label, m.rows() + "x", detector, m.slowdown(), m.cpuRatio(), m.memoryRatio());
  }

  /** The slowdowns of the fastest and the slowest JVM, if there were several. */
  private static String range(Row row) {
    return row.lowestSlowdown() < row.highestSlowdown()
        ? String.format(Locale.ROOT, "%.2f to %.2f", row.lowestSlowdown(), row.highestSlowdown())
        : "";
  }

  /** A plus for a warning that is not intended, a minus for an intended race not found. */
  private static String marks(Row row) {
    return (row.unexpected().isEmpty() ? "" : "+") + (row.missed().isEmpty() ? "" : "-");
  }

  private void line(String format, Object... cells) {
    text.append(String.format(Locale.ROOT, format, cells).stripTrailing());
    text.append(System.lineSeparator());
  }
}
