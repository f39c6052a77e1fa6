package dev.redflag.benchmarks.drive.papers;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What a paper reports for one table: a section of {@code figures.txt}. */
record PaperFigures(String caption, List<String> rows, Map<String, List<String>> columns) {
  static PaperFigures read(String id) throws IOException {
    try (InputStream in = PaperFigures.class.getResourceAsStream("figures.txt")) {
      String text = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
      List<String> lines =
          text.lines()
              .dropWhile(line -> !line.equals("[" + id + "]"))
              .takeWhile(line -> !line.isEmpty())
              .toList();
      Map<String, List<String>> columns = new HashMap<>();
      for (String line : lines.subList(2, lines.size())) {
        String[] parts = line.split(": ", 2);
        columns.put(parts[0], List.of(parts[1].split(" ", -1)));
      }
      return new PaperFigures(
          lines.get(1), Objects.requireNonNullElse(columns.remove("rows"), List.of()), columns);
    }
  }

  /** Returns a figure as the paper prints it, or an empty string if its table has no such cell. */
  String cell(String row, String column) {
    List<String> cells = columns.get(column);
    return cells == null || !rows.contains(row) ? "" : cells.get(rows.indexOf(row));
  }
}
