package dev.redflag.report.html;

import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.report.text.FailureText;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The section on exploration: how far it got, and the tests that depend on time. */
@NullMarked
final class FailureSection {
  private FailureSection() {}

  static void write(@Nullable Exploration exploration, boolean withCounts, Html html)
      throws IOException {
    if (exploration == null && !withCounts) {
      return; // The answer says why.
    }
    html.markup("<h3 id=\"schedules\">Schedules</h3>\n");
    if (exploration == null) {
      html.element(
          "p",
          "This run has seen one order of the threads. The option explore tries others, and finds the tests that depend on time.");
      return;
    }
    if (withCounts) {
      html.element("p", "Redflag " + FailureText.summary(exploration));
    }
    writeMargins(exploration.byMargin(), html);
    ExploredTestsTable.write(exploration.tests(), withCounts, html);
  }

  private static void writeMargins(List<Failure> late, Html html) throws IOException {
    if (late.isEmpty()) {
      return;
    }
    html.element("h4", "Tests that depend on time");
    Table table = new Table(html, List.of("Test", "Margin", "Late thread"));
    for (Failure failure : late) {
      Failure.Margin margin = Objects.requireNonNull(failure.margin());
      String test =
          failure.test() == null
              ? String.valueOf(failure.names().program())
              : FailureText.testOf(failure);
      table.row(
          List.of(
              test, margin.millis() + " ms", margin.thread() + FailureText.at(margin.location())),
          failure.id());
    }
    table.end();
  }
}
