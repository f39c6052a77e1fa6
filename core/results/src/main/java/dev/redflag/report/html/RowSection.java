package dev.redflag.report.html;

import dev.redflag.analysis.rows.Rehearsals;
import dev.redflag.report.text.RowText;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lists what was rehearsed. */
@NullMarked
final class RowSection {
  private RowSection() {}

  static void write(@Nullable Rehearsals rehearsals, boolean withCounts, Html html)
      throws IOException {
    if (rehearsals == null) {
      return;
    }
    html.markup("<h3 id=\"rows\">Database rows</h3>\n");
    if (withCounts) {
      html.element("p", "Redflag " + RowText.summary(rehearsals));
    }
    Table.writeFolded(
        html,
        "Rehearsed methods",
        List.of("Method"),
        rehearsals.methods().stream().map(List::of).toList());
    Table.writeRemarks(html, "Methods that were not checked", "Method", rehearsals.notRehearsed());
    Table.writeRemarks(
        html, "Tests that failed after a rehearsal", "Test", rehearsals.unfinished());
  }
}
