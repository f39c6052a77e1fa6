package dev.redflag.report.html;

import dev.redflag.analysis.run.Digest;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/** The top of the report of a search for bugs: the console's entries, and what was not checked. */
@NullMarked
final class DigestSection {
  private DigestSection() {}

  /** Writes the section, given the address of each result's details by its id. */
  static void write(Digest digest, UnaryOperator<String> links, Html html) throws IOException {
    html.markup("<section id=\"answer\" style=\"overflow-wrap: anywhere\">\n")
        .element("p", digest.heading());
    html.markup("<ol>\n");
    for (Digest.Entry entry : digest.entries()) {
      html.markup("<li style=\"margin: .9em 0\"><b>")
          .text(entry.label())
          .markup(":</b> <a href=\"")
          .text(links.apply(entry.id()));
      html.markup("\">").text(entry.subject()).markup("</a>\n");
      if (!entry.location().isEmpty()) {
        html.markup("<div><code>at ").text(entry.location()).markup("</code></div>\n");
      }
      html.element("div", String.join(" ", entry.sentences()));
      if (!entry.command().isEmpty()) {
        html.markup("<div>Repeat: <code style=\"user-select: all\">")
            .text(entry.command())
            .markup("</code></div>");
      }
      html.markup("</li>\n");
    }
    html.markup("</ol>\n");
    for (String remark : digest.remarks()) {
      html.element("p", remark);
    }
    writeList("Checked", digest.checked(), html);
    writeList("Not checked", digest.notChecked(), html);
    html.markup("</section>\n");
  }

  private static void writeList(String title, List<String> sentences, Html html)
      throws IOException {
    if (!sentences.isEmpty()) {
      html.element("h2", title).markup("<ul>\n");
      for (String sentence : sentences) {
        html.element("li", sentence);
      }
      html.markup("</ul>\n");
    }
  }
}
