package dev.redflag.report.html;

import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.finding.Result.Step;
import dev.redflag.report.source.Excerpt;
import dev.redflag.report.source.Frame;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.Description;
import dev.redflag.report.text.FailureText;
import dev.redflag.report.text.ScanText;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * Draws the body of an entry. An interleaving is a table with one lane per thread, in which time
 * runs downwards. {@link FindingSection} draws the findings.
 *
 * @param hasCommand whether the entry starts with a whole command, which replays any schedule
 */
@NullMarked
record ResultSection(
    SourceRoots sources, Html html, UnaryOperator<String> links, boolean hasCommand) {
  private static final int SOURCE_CONTEXT = 2;

  void write(Result result) throws IOException {
    Description description = Description.of(result);
    if (result.suppressed() && !Finding.BASELINE.equals(result.suppression())) {
      html.element("p", "Covered by the suppression " + result.suppression() + ".");
    }
    for (String fact : description.facts()) {
      html.element("p", fact);
    }
    if (result.interleaving().isEmpty()) {
      writeStacks(result.lanes());
    } else {
      writeLanes(result.interleaving());
    }
    for (Description.Paragraph paragraph : description.body()) {
      writeParagraph(paragraph, description);
    }
    if (result instanceof Candidate candidate && candidate.provedBy() == null) {
      html.element("pre", TestOutline.of(candidate));
    }
  }

  private void writeSentence(String sentence, Description description) throws IOException {
    if (description.result() instanceof Failure failure
        && failure.schedule() != null
        && sentence.equals(FailureText.replay(failure))) {
      if (!(hasCommand && failure.replayable())) {
        html.command(FailureText.replayLabel(failure), FailureText.replayCommand(failure));
      }
    } else {
      writeProse(sentence, description);
    }
  }

  private void writeProse(String sentence, Description description) throws IOException {
    if (description.result() instanceof Candidate candidate
        && candidate.provedBy() != null
        && sentence.equals(ScanText.status(candidate))) {
      html.markup("<p><a href=\"")
          .text(links.apply(candidate.provedBy()))
          .markup("\">")
          .text(sentence)
          .markup("</a></p>\n");
    } else {
      html.markup(sentence.endsWith(description.sentence()) ? "<p class=\"bad\">" : "<p>")
          .text(sentence)
          .markup("</p>\n");
    }
  }

  private void writeParagraph(Description.Paragraph paragraph, Description description)
      throws IOException {
    List<String> lines = paragraph.lines().stream().dropWhile(String::isEmpty).toList();
    if (!paragraph.isVerbatim()) {
      for (String sentence : lines) {
        writeSentence(sentence, description);
      }
    } else if (!lines.isEmpty()) {
      html.element("pre", String.join("\n", lines));
    }
  }

  private void writeStacks(List<Result.Lane> lanes) throws IOException {
    for (Result.Lane lane : lanes) {
      html.element("h4", lane.name());
      Excerpt excerpt = sources.excerpt(Frame.of(lane.location()), SOURCE_CONTEXT);
      if (excerpt != null) {
        new FindingSection(html, sources).source(excerpt);
      }
      html.element("pre", "at " + String.join("\nat ", lane.stack()));
    }
  }

  private void writeLanes(List<Step> steps) throws IOException {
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
          writeStep(step);
        } else {
          html.markup("<td></td>");
        }
      }
      html.markup("</tr>\n");
    }
    html.markup("</table></div>\n");
  }

  private void writeStep(Step step) throws IOException {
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
