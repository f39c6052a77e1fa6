package dev.redflag.report.html;

import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.run.Digest;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.RaceSummary;
import dev.redflag.report.text.RowText;
import dev.redflag.report.text.WellFormedWriter;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes a run as pages that open from disk and load nothing, each by itself: the findings, a
 * thousand a page, and what was looked at. A page reads in dark and in light, on a narrow screen,
 * by keyboard, and without its script, which only filters.
 */
public final class HtmlReport {
  /** The first page. */
  public static final String INDEX = "index.html";

  /** The page of what was looked at. */
  public static final String COVERAGE = "coverage.html";

  /** How many findings a page has at most. */
  static final int A_PAGE = 1_000;

  /** How many findings have a place on a page; the other forms of a report hold all. */
  private static final int MAX_FINDINGS = 5_000;

  private final Run run;
  private final Digest digest;
  private final FailurePolicy policy;
  private final SourceRoots sources;
  private final List<RaceGroup> groups;
  private final Overview overview;
  private final Map<RaceGroup, Integer> positions = new IdentityHashMap<>();

  private HtmlReport(Run run, Digest digest, FailurePolicy policy, SourceRoots sources) {
    this.digest = digest;
    this.policy = policy;
    this.run = run;
    this.sources = sources;
    this.groups = RaceGroup.of(run.findings());
    this.overview = new Overview(groups);
    groups.forEach(group -> positions.put(group, positions.size()));
  }

  /**
   * Writes the pages into a folder that is there.
   *
   * @param policy selects the findings that the heading counts
   * @param sources where the program's source files are looked for
   */
  public static void write(Run run, FailurePolicy policy, SourceRoots sources, Path folder)
      throws IOException {
    write(run, null, policy, sources, folder);
  }

  /** Writes the pages, and starts the first with the answer of a search, unless it is null. */
  public static void write(
      Run run, Digest digest, FailurePolicy policy, SourceRoots sources, Path folder)
      throws IOException {
    HtmlReport report = new HtmlReport(run, digest, policy, sources);
    for (int page = 0; page < report.pages(); page++) {
      try (Writer out = WellFormedWriter.open(folder.resolve(name(page)))) {
        report.page(page, new Html(out));
      }
    }
    try (Writer out = WellFormedWriter.open(folder.resolve(COVERAGE))) {
      CoveragePage.write(run, new Html(out));
    }
  }

  private int shown() {
    return Math.min(groups.size(), MAX_FINDINGS);
  }

  private int pages() {
    return Math.max(1, (shown() + A_PAGE - 1) / A_PAGE);
  }

  private static String name(int page) {
    return page == 0 ? INDEX : "findings-" + (page + 1) + ".html";
  }

  private void page(int page, Html html) throws IOException {
    int first = page * A_PAGE;
    List<RaceGroup> here = groups.subList(first, Math.min(shown(), first + A_PAGE));
    List<RaceGroup> open = RaceGroup.of(run.findings().stream().filter(policy::fails).toList());
    int failed = run.openFailures().size();
    int rows = (int) run.rowRaces().stream().filter(policy::fails).count();
    html.begin(
        "Redflag: "
            + (failed == 0 ? "" : Plural.of(failed, "failed schedule") + ", ")
            + (rows == 0 ? "" : RowText.count(rows) + ", ")
            + (run.isScanOnly()
                ? Plural.of(run.openCandidates().size(), "candidate")
                : RaceSummary.count(open)));
    html.markup("<p>")
        .text("Redflag " + run.tool().version() + ", detector " + run.tool().detector());
    html.text(", JVM " + run.tool().jdk() + ".").markup("</p>\n");
    if (shown() < groups.size()) {
      html.element(
          "p",
          "The pages show the "
              + shown()
              + " most important of "
              + groups.size()
              + " races; redflag.json has all.");
    }
    if (page == 0 && digest != null) {
      DigestSection.write(digest, this::link, html);
    }
    if (page == 0) {
      Totals.write(run, open, html);
    }
    navigation(page, html);
    html.markup("</header>\n<main>\n");
    NoticeSection.write(run, html);
    if (page == 0) {
      RowSection.writeAll(run.rehearsals(), sources, html);
    }
    boolean schedulesFirst = page == 0 && failed > 0;
    if (schedulesFirst) {
      FailureSection.writeAll(run, sources, html);
    }
    html.markup("<h2 id=\"races\">Data races</h2>\n");
    if (groups.isEmpty()) {
      html.element(
          "p",
          run.isScanOnly()
              ? "No code ran. Only a run can find a data race."
              : "No data race was found in the code that ran and was checked.");
    } else {
      html.element("p", Plural.of(run.open(), "finding") + ", grouped by variable or object.");
      if (page == 0) {
        overview.write(html, this::link);
      }
      filter(here, html);
    }
    FindingSection section = new FindingSection(html, sources);
    for (int i = 0; i < here.size(); i++) {
      section.write(here.get(i), first + i + 1, overview.keysOf(here.get(i)));
    }
    if (page == 0 && !schedulesFirst) {
      FailureSection.writeAll(run, sources, html);
    }
    if (page == 0 && run.exploration() != null) {
      ExploredTestsTable.write(run.exploration().tests(), html);
    }
    if (page == 0) {
      new SharingSection(sources, html).write(run.coverage().sharing(), run.scan());
    }
    html.markup("</main>\n").end(!groups.isEmpty() || !run.failures().isEmpty());
  }

  private String link(String id) {
    return groups.stream()
        .filter(group -> group.findings().stream().anyMatch(finding -> finding.id().equals(id)))
        .findFirst()
        .map(this::link)
        .orElse("#" + id);
  }

  private String link(RaceGroup group) {
    int page = Math.min(positions.get(group) / A_PAGE, pages() - 1);
    return (page == 0 ? "" : name(page)) + "#" + group.findings().get(0).id();
  }

  private void navigation(int page, Html html) throws IOException {
    html.markup("<nav aria-label=\"pages\">");
    for (int i = 0; pages() > 1 && i < pages(); i++) {
      String label = "races " + (i * A_PAGE + 1) + " to ";
      label += Math.min(shown(), (i + 1) * A_PAGE);
      if (i == page) {
        html.markup("<b aria-current=\"page\">").text(label).markup("</b> · ");
      } else {
        html.markup("<a href=\"" + name(i) + "\">").text(label).markup("</a> · ");
      }
    }
    html.markup("<a href=\"" + COVERAGE + "\">Coverage and blind spots</a></nav>\n");
  }

  private static void filter(List<RaceGroup> here, Html html) throws IOException {
    html.markup("<form id=\"filter\" class=\"filter\" role=\"search\" hidden>\n");
    html.markup("<label>Variable, method, test or id <input name=\"words\" type=\"search\">");
    html.markup("</label>\n<label>Pattern <select name=\"class\"><option value=\"\">all</option>");
    Set<String> classes = new LinkedHashSet<>();
    for (RaceGroup group : here) {
      classes.add(group.findings().get(0).raceClass().key());
    }
    for (String key : classes) {
      html.markup("<option>" + key + "</option>");
    }
    html.markup("</select></label>\n<label>Rank <select name=\"rank\">");
    html.markup("<option value=\"0\">all</option>");
    for (int first : new int[] {1, 10, 100}) {
      html.markup("<option value=\"" + first + "\">first " + first + "</option>");
    }
    html.markup("</select></label>\n");
    for (String state : new String[] {"new", "known", "suppressed"}) {
      html.markup(
          "<label class=\"check\"><input name=\"" + state + "\" type=\"checkbox\" checked> ");
      html.markup(state + "</label>\n");
    }
    html.markup("<button type=\"reset\">Show all</button>\n<output id=\"shown\"></output>\n");
    html.markup("<small>Keys: / filter, j next, k previous, Enter open, e open all, Esc reset");
    html.markup("</small>\n</form>\n");
  }
}
