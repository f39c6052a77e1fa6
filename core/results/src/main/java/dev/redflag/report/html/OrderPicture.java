package dev.redflag.report.html;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.SyncPhrases;
import dev.redflag.report.text.FoldedStack;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Draws the two threads of a finding side by side, time downwards: where each was started, by what
 * the one last published what it did and the other last learned of others, both accesses, and the
 * edge between them that is missing.
 */
@NullMarked
final class OrderPicture {
  private OrderPicture() {}

  static void write(Finding f, Html html) throws IOException {
    FindingAccess earlier = f.earlier();
    FindingAccess current = f.current();
    html.markup("<table class=\"threads\">\n<caption>Time runs downwards.</caption>\n<tr>");
    html.element("th", "thread " + earlier.thread())
        .element("th", "thread " + current.thread())
        .markup("</tr>\n");
    writeRow(html, "start", start(f, earlier), start(f, current));
    writeRow(html, "sync", phrase("releases ", SyncPhrases.releasedBefore(earlier)), "");
    writeRow(html, "access", access(earlier), "");
    writeRow(html, "sync", phrase("releases ", SyncPhrases.releasedSince(earlier)), "");
    html.markup(
        "<tr><td class=\"missing\" colspan=\"2\">No happens-before edge leads from left to right.</td></tr>\n");
    writeRow(html, "sync", "", phrase("acquires ", SyncPhrases.acquired(current)));
    writeRow(html, "access", "", access(current));
    html.markup("</table>\n");
  }

  private static String phrase(String verb, @Nullable String object) {
    return object == null ? "" : verb + object;
  }

  private static void writeRow(Html html, String style, String left, String right)
      throws IOException {
    if (!left.isEmpty() || !right.isEmpty()) {
      html.markup("<tr class=\"" + style + "\"><td>")
          .text(left)
          .markup("</td><td>")
          .text(right)
          .markup("</td></tr>\n");
    }
  }

  private static String start(Finding f, FindingAccess access) {
    if (!access.context().submittedAt().isEmpty()) {
      return "task submitted at " + FoldedStack.callers(access.context().submittedAt()).get(0);
    }
    return f.showsThreadStart(access)
        ? "started at " + FoldedStack.callers(access.startedAt()).get(0)
        : "";
  }

  private static String access(FindingAccess access) {
    return access.kind() + (access.stack().isEmpty() ? "" : " at " + access.stack().get(0));
  }
}
