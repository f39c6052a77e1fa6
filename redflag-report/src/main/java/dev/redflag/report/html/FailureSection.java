package dev.redflag.report.html;

import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.explore.Failure.Step;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.text.FailureText;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Draws each failed schedule as a table with one lane per thread. Time runs downwards. */
@NullMarked
final class FailureSection {
  private FailureSection() {}

  static void writeAll(Run run, Html html) throws IOException {
    if (run.exploration() != null) {
      html.element("p", "Redflag " + FailureText.summary(run.exploration()));
    }
    for (Failure failure : run.failures()) {
      write(failure, html);
    }
  }

  private static void write(Failure failure, Html html) throws IOException {
    html.markup("<section class=\"failure\" id=\"").text(failure.id()).markup("\">\n");
    html.element(
        "h2",
        (failure.suppressed() ? "Suppressed failure " : "Failure ")
            + failure.id()
            + (failure.test() == null ? "" : " in " + failure.test()));
    writeLanes(failure.steps(), html);
    html.markup("<p class=\"outcome\">").text("Then " + failure.message()).markup("</p>\n");
    for (List<String> lines : List.of(failure.details(), failure.output())) {
      if (!lines.isEmpty()) {
        html.element("pre", String.join("\n", lines));
      }
    }
    html.element("p", FailureText.replay(failure)).markup("</section>\n");
  }

  private static void writeLanes(List<Step> steps, Html html) throws IOException {
    List<String> lanes = steps.stream().map(Step::thread).distinct().toList();
    html.markup("<div class=\"lanes\" tabindex=\"0\"><table>\n<tr><th scope=\"col\">Step</th>");
    for (String lane : lanes) {
      html.markup("<th scope=\"col\">").text(lane).markup("</th>");
    }
    html.markup("</tr>\n");
    int previous = 0;
    for (Step step : steps) {
      if (step.number() > previous + 1) {
        html.markup("<tr><td></td><td colspan=\"" + lanes.size() + "\">");
        html.text("... " + Plural.of(step.number() - previous - 1, "step")).markup("</td></tr>\n");
      }
      previous = step.number();
      html.markup("<tr><th scope=\"row\">" + step.number() + "</th>");
      for (String lane : lanes) {
        if (lane.equals(step.thread())) {
          html.markup("<td class=\"step\">").text(step.action());
          html.markup("<code>").text(step.location()).markup("</code></td>");
        } else {
          html.markup("<td></td>");
        }
      }
      html.markup("</tr>\n");
    }
    html.markup("</table></div>\n");
  }
}
