package dev.redflag.report.html;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.report.text.FailureText;
import dev.redflag.report.text.StopText;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Lists how far each test was explored. Those that were not explored come last. */
@NullMarked
final class ExploredTestsTable {
  /** A longer table starts closed, so that it does not push the next section down. */
  private static final int OPEN_ROWS = 20;

  private static final List<String> COLUMNS =
      List.of("Test", "Schedules", "Distinct", "Seconds", "Stopped", "Outside control");

  private ExploredTestsTable() {}

  static void write(List<ExploredTest> tests, boolean withCounts, Html html) throws IOException {
    if (tests.isEmpty()) {
      return;
    }
    String summary = withCounts ? FailureText.ofTests(tests) : "";
    html.markup("<details class=\"explored\"" + (tests.size() <= OPEN_ROWS ? " open>" : ">"));
    html.element(
        "summary", summary.isEmpty() ? "The search of each test or program" : "Redflag " + summary);
    Table table = new Table(html, COLUMNS);
    for (ExploredTest test :
        tests.stream().sorted(Comparator.comparing(ExploredTest::stopped)).toList()) {
      table.row(cellsOf(test));
    }
    table.end();
    html.markup("</details>\n");
  }

  private static List<String> cellsOf(ExploredTest test) {

    return List.of(
        FailureText.withDisplayName(test.test(), test.displayName()),
        Long.toString(test.schedules()),
        Long.toString(test.distinct()),
        String.format(Locale.ROOT, "%.1f", test.millis() / 1000.0),
        StopText.of(test),
        test.outside() == null
            ? ""
            : Plural.of(test.uncontrolled(), "schedule") + ": " + test.outside());
  }
}
