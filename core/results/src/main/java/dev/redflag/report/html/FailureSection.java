package dev.redflag.report.html;

import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.FailureText;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** The section on exploration: the failed schedules, and the tests that depend on time. */
@NullMarked
final class FailureSection {
  private FailureSection() {}

  static void writeAll(Run run, SourceRoots sources, Html html) throws IOException {
    Exploration exploration = run.exploration();
    html.markup("<h2 id=\"schedules\">Schedules</h2>\n");
    if (exploration == null) {
      html.element(
          "p",
          "This run has seen one order of the threads. The option explore tries others, and finds the tests that depend on time.");
      return;
    }
    html.element("p", "Redflag " + FailureText.summary(exploration));
    for (Failure failure : run.failures()) {
      if (!failure.isOnlyLate()) {
        new ResultSection(sources, html).write(failure);
      }
    }
    writeMargins(exploration.byMargin(), html);
    for (Failure failure : run.failures()) {
      if (failure.isOnlyLate()) {
        new ResultSection(sources, html).write(failure);
      }
    }
  }

  private static void writeMargins(List<Failure> late, Html html) throws IOException {
    if (late.isEmpty()) {
      return;
    }
    html.element("h3", "Tests that depend on time");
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
