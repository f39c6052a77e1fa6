package dev.redflag.report.html;

import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.explore.Failure.Step;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.source.Excerpt;
import dev.redflag.report.source.Frame;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.FailureText;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Draws each failed schedule as a table with one lane per thread. Time runs downwards. */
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
        write(failure, sources, html);
      }
    }
    writeMargins(exploration.byMargin(), html);
    for (Failure failure : run.failures()) {
      if (failure.isOnlyLate()) {
        write(failure, sources, html);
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

  private static void write(Failure failure, SourceRoots sources, Html html) throws IOException {
    html.markup("<details class=\"failure\" id=\"")
        .text(failure.id())
        .markup(failure.fails() ? "\" open>\n" : "\">\n");
    String title = failure.suspected() ? "Suspected failure " : "Failure ";
    html.element(
        "summary",
        (failure.suppressed() ? "Suppressed failure " : title)
            + failure.id()
            + (failure.test() == null ? "" : " in " + FailureText.testOf(failure)));
    html.markup("<div class=\"body\">\n");
    writeLanes(failure.steps(), sources, html);
    html.markup("<p class=\"outcome\">").text("Then " + failure.message()).markup("</p>\n");
    for (String note : failure.notes()) {
      html.element("p", note);
    }
    for (List<String> lines : List.of(failure.details(), failure.output())) {
      if (!lines.isEmpty()) {
        html.element("pre", String.join("\n", lines));
      }
    }
    html.element("p", FailureText.replay(failure)).markup("</div></details>\n");
  }

  static void writeLanes(List<Step> steps, SourceRoots sources, Html html) throws IOException {
    List<String> lanes = steps.stream().map(Step::thread).distinct().toList();
    html.markup("<div class=\"lanes\" tabindex=\"0\"><table>\n<tr><th scope=\"col\">Step</th>");
    for (String lane : lanes) {
      html.markup("<th scope=\"col\">").text(lane).markup("</th>");
    }
    html.markup("</tr>\n");
    int previous = 0;
    for (Step step : steps) {
      String across = "<td></td><td colspan=\"" + lanes.size() + "\">";
      if (step.number() > previous + 1) {
        html.markup("<tr>" + across);
        String gap = "... " + Plural.of(step.number() - previous - 1, "step");
        if (step.omitted().isEmpty()) {
          html.text(gap);
        } else {
          html.markup("<details>").element("summary", gap);
          html.element("pre", String.join("\n", step.omitted())).markup("</details>");
        }
        html.markup("</td></tr>\n");
      }
      if (step.critical()) {
        html.markup("<tr class=\"critical\">" + across)
            .text(FailureText.CRITICAL)
            .markup("</td></tr>\n");
      }
      previous = step.number();
      html.markup("<tr><th scope=\"row\">" + step.number() + "</th>");
      for (String lane : lanes) {
        if (lane.equals(step.thread())) {
          writeStep(step, sources, html);
        } else {
          html.markup("<td></td>");
        }
      }
      html.markup("</tr>\n");
    }
    html.markup("</table></div>\n");
  }

  private static void writeStep(Step step, SourceRoots sources, Html html) throws IOException {
    html.markup("<td class=\"step\" title=\"").text(step.location());
    html.markup("\" data-thread=\"").text(step.thread()).markup("\">");
    html.text(FailureText.stepOf(step.location(), step.action(), step.value()));
    Excerpt source =
        step.location().isEmpty() ? null : sources.excerpt(Frame.of(step.location()), 0);
    if (source != null) {
      html.element("code", source.lines().get(0).strip());
    }
    if (!step.libraryLines().isEmpty()) {
      html.markup("<details>").element("summary", Plural.of(step.librarySteps(), "library step"));
      html.element("pre", String.join("\n", step.libraryLines())).markup("</details>");
    }
    html.markup("</td>");
  }
}
