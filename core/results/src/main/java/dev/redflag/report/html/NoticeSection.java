package dev.redflag.report.html;

import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The notes above the results. Most of those that leave the result standing are folded. */
@NullMarked
final class NoticeSection {
  private static final Set<Notice.Kind> MINOR =
      Set.of(Notice.Kind.WARNING, Notice.Kind.HINT, Notice.Kind.SKIPPED_TEST);
  private static final int MAX_OPEN_MINOR = 3;

  /** A note that lists tests can fill several screens. */
  private static final int MAX_OPEN_LENGTH = 500;

  private NoticeSection() {}

  static void write(Run run, Html html) throws IOException {
    var fast = run.coverage().fast();
    if (fast != null) {
      writeNote(
          "this run was in " + fast.phrase() + ". Races at retired sites can be missed.", html);
    }
    List<List<String>> folded = new ArrayList<>();
    int minor = 0;
    for (Notice notice : run.notices()) {
      boolean isMinor = MINOR.contains(notice.kind());
      minor += isMinor ? 1 : 0;
      if (isMinor && (minor > MAX_OPEN_MINOR || notice.text().length() > MAX_OPEN_LENGTH)) {
        folded.add(List.of(notice.text()));
      } else {
        writeNote(notice.text(), html);
      }
    }
    Table.writeFolded(html, "More notes", List.of("Note"), folded);
  }

  private static void writeNote(String text, Html html) throws IOException {
    html.markup("<p class=\"notice\">").text("Note: " + text).markup("</p>\n");
  }
}
