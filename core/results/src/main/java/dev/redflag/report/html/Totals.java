package dev.redflag.report.html;

import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.rows.RowRace;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Sharing;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The top of the report: one number for each kind of result, with a link to its section. */
@NullMarked
final class Totals {
  private Totals() {}

  /**
   * Writes the totals.
   *
   * @param open the groups of findings that fail the run
   */
  static void write(Run run, List<RaceGroup> open, Html html) throws IOException {
    html.markup("<nav class=\"headline\" aria-label=\"totals\">\n");
    boolean onlyRaces = open.stream().allMatch(group -> group.lead().kind().isRace());
    long failing = open.stream().mapToLong(group -> group.findings().size()).sum();
    String detail = open.size() == failing ? "" : " (" + failing + " findings)";
    tile(
        html,
        "races",
        Integer.toString(open.size()),
        (onlyRaces ? "data race" : "problem") + (open.size() == 1 ? "" : "s") + detail,
        !open.isEmpty());
    long others = run.open() - failing;
    if (others > 0) {
      tile(
          html,
          "races",
          Long.toString(others),
          others == 1 ? "finding does not fail the run" : "findings do not fail the run",
          false);
    }
    if (run.rehearsals() != null
        && run.rehearsals().methods().isEmpty()
        && run.rowRaces().isEmpty()) {
      tile(html, "rows", "–", "no writing method was rehearsed", false);
    } else if (run.rehearsals() != null) {
      long rows = run.openRowRaces().stream().filter(RowRace::isProved).count();
      tile(
          html,
          "rows",
          Long.toString(rows),
          rows == 1 ? "race on rows" : "races on rows",
          rows > 0);
    }
    Exploration exploration = run.exploration();
    if (exploration == null) {
      tile(html, "schedules", "–", "schedules were not explored", false);
    } else {
      int failed = exploration.openFailures().size();
      tile(
          html,
          "schedules",
          Integer.toString(failed),
          failed == 1 ? "failed schedule" : "failed schedules",
          failed > 0);
      int late = exploration.byMargin().size();
      tile(
          html,
          "schedules",
          Integer.toString(late),
          late == 1 ? "test depends on time" : "tests depend on time",
          false);
    }
    if (run.scan() != null) {
      int likely = run.scan().likely().size();
      int rest = run.openCandidates().size() - likely;
      tile(
          html,
          "sharing",
          Integer.toString(likely),
          (likely == 1 ? "likely candidate" : "likely candidates")
              + (rest == 0 ? "" : ", and " + rest + " less likely"),
          false);
    }
    Sharing sharing = run.coverage().sharing();
    if (sharing != null && sharing.tests() > 0) {
      tile(
          html,
          "sharing",
          sharing.concurrentTests() + " of " + sharing.tests(),
          "tests used a second thread",
          false);
    }
    if (sharing == null || sharing.classes().isEmpty()) {
      tile(html, "sharing", "–", "sharing is not known", false);
    } else {
      long total =
          sharing.classes().stream().filter(Sharing.ProjectClass::isForSeveralThreads).count();
      if (total > 0) {
        tile(
            html,
            "sharing",
            sharing.untested().size() + " of " + total,
            "classes for several threads never shared",
            false);
      }
    }
    html.markup("</nav>\n");
  }

  private static void tile(Html html, String section, String value, String label, boolean bad)
      throws IOException {
    html.markup("<a href=\"#" + section + (bad ? "\" class=\"bad\"><b>" : "\"><b>")).text(value);
    html.markup("</b> ").text(label).markup("</a>\n");
  }
}
