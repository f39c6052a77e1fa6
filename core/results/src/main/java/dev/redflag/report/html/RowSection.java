package dev.redflag.report.html;

import dev.redflag.analysis.rows.Rehearsals;
import dev.redflag.analysis.rows.RowRace;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.RowText;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Draws each race on rows with one lane per call, and lists what was rehearsed. */
@NullMarked
final class RowSection {
  private RowSection() {}

  static void writeAll(@Nullable Rehearsals rehearsals, SourceRoots sources, Html html)
      throws IOException {
    if (rehearsals == null) {
      return;
    }
    html.markup("<h2 id=\"rows\">Database rows</h2>\n");
    html.element("p", "Redflag " + RowText.summary(rehearsals));
    for (RowRace race : rehearsals.races()) {
      new ResultSection(sources, html).write(race);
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
