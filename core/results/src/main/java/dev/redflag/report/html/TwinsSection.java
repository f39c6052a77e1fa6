package dev.redflag.report.html;

import dev.redflag.analysis.run.Twinning;
import dev.redflag.report.text.TwinsText;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Shows which tests did not run as twins to their end, and which races were dropped. */
@NullMarked
record TwinsSection(Html html) {
  void write(Twinning twins) throws IOException {
    html.markup("<h2 id=\"twins\">Twins</h2>\n");
    html.element("p", TwinsText.of(twins));
    if (!twins.failedAssertions().isEmpty()) {
      html.element("p", TwinsText.ofFailedAssertions(twins));
    }
    writeEntries("Tests that threw or blocked", "Test", twins.unfinished());
    writeEntries("Tests that were not twinned", "Test", twins.notTwinned());
    writeEntries("Dropped races", "Variable", twins.dropped());
  }

  private void writeEntries(String title, String column, List<Twinning.Entry> entries)
      throws IOException {
    Table.writeFolded(
        html,
        title,
        List.of(column, "Reason"),
        entries.stream().map(entry -> List.of(entry.name(), entry.reason())).toList());
  }
}
