package dev.redflag.report.html;

import dev.redflag.analysis.scan.Candidate;
import dev.redflag.analysis.scan.Scan;
import dev.redflag.report.source.Excerpt;
import dev.redflag.report.source.Frame;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.ScanText;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Lists the candidates of a scan, each with its proof or with the test that is missing. */
@NullMarked
record CandidateList(SourceRoots sources, Html html) {
  private static final int SOURCE_CONTEXT = 2;

  void write(Scan scan) throws IOException {
    for (String remark : ScanText.remarks(scan, HtmlReport.A_PAGE)) {
      html.element("p", "Scan: " + remark);
    }
    for (Candidate candidate : scan.candidates()) {
      html.markup("<details class=\"untested\" id=\"" + candidate.id() + "\"><summary><code>");
      html.text(ScanText.title(candidate)).markup("</code> candidate, ");
      html.text(candidate.provedBy() == null ? "not proved" : "proved");
      html.text(candidate.suppressed() ? ", suppressed by " + candidate.suppression() : "");
      html.markup("</summary>\n<div class=\"body\">\n");
      html.element("p", "Shared through: " + String.join(" -> ", candidate.sharedThrough()));
      html.element("p", "Why: " + candidate.reason() + ".");
      for (Candidate.Use access : candidate.distinctAccesses()) {
        html.element("h4", ScanText.heading(candidate, access));
        Excerpt excerpt = sources.excerpt(Frame.of(access.stack().get(0)), SOURCE_CONTEXT);
        if (excerpt != null) {
          new FindingSection(html, sources).source(excerpt);
        }
        html.element("pre", "at " + String.join("\nat ", access.stack()));
      }
      html.element("p", "Fix: " + candidate.fix() + ".").element("p", ScanText.status(candidate));
      if (candidate.provedBy() == null) {
        html.element("pre", TestOutline.of(candidate));
      }
      html.markup("</div></details>\n");
    }
  }
}
