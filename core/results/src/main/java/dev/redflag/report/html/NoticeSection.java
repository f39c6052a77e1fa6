package dev.redflag.report.html;

import dev.redflag.analysis.run.Digest;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What a run has not checked, and its other notes. The verdict has those that fail the run. */
@NullMarked
final class NoticeSection {
  private static final Set<Notice.Kind> MINOR =
      Set.of(
          Notice.Kind.WARNING, Notice.Kind.UNSUPPORTED, Notice.Kind.HINT, Notice.Kind.SKIPPED_TEST);
  private static final int MAX_OPEN_MINOR = 3;

  /** A note that lists tests can fill several screens. */
  private static final int MAX_OPEN_LENGTH = 500;

  /** A method of main code, unlike a test class or a test such as {@code CartTest#adds}. */
  private static final Pattern METHOD = Pattern.compile("[^#]*[A-Z][^#.]*\\.[a-z<][^#.]*");

  private NoticeSection() {}

  static void write(Run run, @Nullable Digest digest, Html html) throws IOException {
    html.markup("<h2 id=\"notes\">" + titleOf(digest) + "</h2>\n");
    if (digest != null) {
      writeGaps(digest, html);
    }
    var fast = run.coverage().fast();
    if (fast != null) {
      writeNote(
          "this run was in " + fast.phrase() + ". Races at retired sites can be missed.", html);
    }
    List<List<String>> folded = new ArrayList<>();
    int minor = 0;
    for (Notice notice : run.notices()) {
      if (VerdictSection.isFault(notice) || (digest != null && digest.restates(notice.text()))) {
        continue;
      }
      boolean isMinor = MINOR.contains(notice.kind());
      minor += isMinor ? 1 : 0;
      if (isMinor && (minor > MAX_OPEN_MINOR || notice.text().length() > MAX_OPEN_LENGTH)) {
        folded.add(List.of(notice.text()));
      } else {
        writeNote(notice.text(), html);
      }
    }
    Table.writeFolded(html, "More notes", List.of("Note"), folded);
    html.markup(
        "<p>See also the <a href=\""
            + HtmlReport.COVERAGE
            + "\">coverage and blind spots</a>.</p>\n");
  }

  static String titleOf(@Nullable Digest digest) {
    return digest == null ? "Notes" : "Not checked";
  }

  private static void writeGaps(Digest digest, Html html) throws IOException {
    html.markup("<ul>\n");
    for (String sentence : digest.notChecked()) {
      html.markup("<li>").text(sentence);
      List<String> tests = digest.testsIn(sentence);
      if (!tests.isEmpty()) {
        html.markup("<details class=\"tail\">")
            .element(
                "summary",
                "List the "
                    + (tests.stream().allMatch(METHOD.asMatchPredicate()) ? "methods: " : "tests: ")
                    + tests.size());
        html.list(tests).markup("</details>");
      }
      html.markup("</li>\n");
    }
    html.markup("</ul>\n");
  }

  static void writeNote(String text, Html html) throws IOException {
    html.markup("<p class=\"notice\">").text("Note: " + text).markup("</p>\n");
  }
}
