package dev.redflag.report.html;

import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Verdict;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The top of the report: whether the run fails and why, and how many results it has. */
@NullMarked
record VerdictSection(Run run, FailurePolicy policy, List<Entry> entries) {
  /** Returns true for a notice that keeps a run from passing. */
  static boolean isFault(Notice notice) {
    return notice.kind() == Notice.Kind.INCOMPLETE || notice.kind() == Notice.Kind.NOTHING_CHECKED;
  }

  String title() {
    return "Redflag: "
        + switch (Verdict.of(run, policy)) {
          case RACE -> countFailing();
          case INCOMPLETE -> "the run is incomplete";
          case NOTHING_CHECKED -> "nothing was checked";
          case CLEAN ->
              run.isScanOnly() ? Plural.of(run.openCandidates().size(), "candidate") : "passed";
        };
  }

  private String countFailing() {
    return entries.stream()
        .filter(entry -> entry.status() == Entry.Status.FAILS)
        .collect(Collectors.groupingBy(Entry::noun, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(alike -> alike.get(0).count(alike.size()))
        .collect(Collectors.joining(", "));
  }

  void write(Html html) throws IOException {
    Verdict verdict = Verdict.of(run, policy);
    html.markup("<p id=\"verdict\"" + (verdict == Verdict.CLEAN ? ">" : " class=\"bad\">"));
    html.text(Verdict.describe(run, policy));
    html.markup("</p>\n");
    for (Notice notice : run.notices()) {
      if (isFault(notice)) {
        NoticeSection.writeNote(notice.text(), html);
      }
    }
    html.markup("<nav class=\"headline\" aria-label=\"totals\">\n");
    for (Entry.Status status : Entry.Status.values()) {
      long count = entries.stream().filter(entry -> entry.status() == status).count();
      if (count > 0) {
        html.markup(
            "<a href=\"#results\" data-status=\"" + status.key() + "\"><b>" + count + "</b> ");
        html.markup(status.labelFor(count) + "</a>\n");
      }
    }
    html.markup("</nav>\n");
  }
}
