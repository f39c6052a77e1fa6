package dev.redflag.report.html;

import dev.redflag.analysis.finding.Remark;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A table of texts. On a narrow screen, each row becomes a list of labelled lines. */
@NullMarked
final class Table {
  private final Html html;
  private final List<String> columns;

  /** Writes the start of a table. */
  Table(Html html, List<String> columns) throws IOException {
    this.html = html;
    this.columns = columns;
    html.markup("<table class=\"rows\">\n<tr>");
    for (String column : columns) {
      html.markup("<th scope=\"col\">").text(column).markup("</th>");
    }
    html.markup("</tr>\n");
  }

  void row(List<String> cells) throws IOException {
    row(cells, null);
  }

  /** Writes a row whose first cell may link to an element of the page. */
  void row(List<String> cells, @Nullable String id) throws IOException {
    html.markup("<tr>");
    for (int i = 0; i < cells.size(); i++) {
      html.markup("<td data-label=\"").text(columns.get(i)).markup("\">");
      if (i == 0 && id != null) {
        html.markup("<a href=\"#").text(id).markup("\">").text(cells.get(i)).markup("</a>");
      } else {
        html.text(cells.get(i));
      }
      html.markup("</td>");
    }
    html.markup("</tr>\n");
  }

  void end() throws IOException {
    html.markup("</table>\n");
  }

  /** Returns the name of a test without its package. */
  static String shortName(String test) {
    return test.replaceFirst("^[^#]*\\.", "");
  }

  /** Writes a table that the reader must open, unless it has no rows. */
  static void writeFolded(Html html, String title, List<String> columns, List<List<String>> rows)
      throws IOException {
    if (rows.isEmpty()) {
      return;
    }
    html.markup("<details class=\"package\"><summary>")
        .text(title + ": " + rows.size())
        .markup("</summary>\n");
    Table table = new Table(html, columns);
    for (List<String> row : rows) {
      table.row(row);
    }
    table.end();
    html.markup("</details>\n");
  }

  /** Writes a folded table of names and reasons. */
  static void writeRemarks(Html html, String title, String column, List<Remark> remarks)
      throws IOException {
    List<List<String>> rows = remarks.stream().map(r -> List.of(r.name(), r.reason())).toList();
    writeFolded(html, title, List.of(column, "Reason"), rows);
  }
}
