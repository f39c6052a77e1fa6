package dev.redflag.report.html;

import dev.redflag.analysis.run.Twinning;
import dev.redflag.report.text.TwinsText;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Shows which tests did not run as twins to their end, and which races were dropped. */
@NullMarked
record TwinsSection(Html html) {
  void write(Twinning twins, boolean withCounts) throws IOException {
    if (withCounts || !twins.dropped().isEmpty()) {
      html.markup("<h3 id=\"twins\">Twins</h3>\n");
    }
    // An answer accounts for these tests itself, and knows in which step each of them ended.
    if (withCounts) {
      html.element("p", TwinsText.of(twins));
      if (!twins.failedAssertions().isEmpty()) {
        html.element("p", TwinsText.ofFailedAssertions(twins));
      }
      Table.writeRemarks(html, "Tests that threw or blocked", "Test", twins.unfinished());
      Table.writeRemarks(html, "Tests that were not twinned", "Test", twins.notTwinned());
    }
    Table.writeRemarks(html, "Dropped races", "Variable", twins.dropped());
  }
}
