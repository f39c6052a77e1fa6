package dev.redflag.report.html;

import dev.redflag.analysis.run.Digest;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.WellFormedWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
  private final List<Entry> entries;

  /** By the id of each result, the page of its entry. */
  private final Map<String, Integer> pagesById = new HashMap<>();

  private HtmlReport(Run run, Digest digest, FailurePolicy policy, SourceRoots sources) {
    this.digest = digest;
    this.policy = policy;
    this.run = run;
    this.sources = sources;
    this.entries = Entry.allOf(run, digest, policy);
    for (int i = 0; i < shown(); i++) {
      int page = i / A_PAGE;
      entries.get(i).results().forEach(result -> pagesById.put(result.id(), page));
    }
  }

  /**
   * Writes the pages into a folder that is there.
   *
   * @param policy selects the findings that the heading counts
   * @param sources where the program's source files are looked for
   */
  public static void write(Run run, FailurePolicy policy, SourceRoots sources, Path folder)
      throws IOException {
    write(run, null, Map.of(), policy, sources, folder);
  }

  /**
   * Writes the pages, and starts the first with the answer of a search, unless it is null.
   *
   * @param commands by the id of a result, the command that runs its test; an answer has its own
   */
  public static void write(
      Run run,
      Digest digest,
      Map<String, String> commands,
      FailurePolicy policy,
      SourceRoots sources,
      Path folder)
      throws IOException {
    HtmlReport report = new HtmlReport(run, digest, policy, sources);
    for (int page = 0; page < report.pages(); page++) {
      try (Writer out = WellFormedWriter.open(folder.resolve(name(page)))) {
        report.page(page, digest == null ? commands : digest.commands(), new Html(out));
      }
    }
    try (Writer out = WellFormedWriter.open(folder.resolve(COVERAGE))) {
      CoveragePage.write(run, new Html(out));
    }
  }

  private int shown() {
    return Math.min(entries.size(), MAX_FINDINGS);
  }

  private int pages() {
    return Math.max(1, (shown() + A_PAGE - 1) / A_PAGE);
  }

  private static String name(int page) {
    return page == 0 ? INDEX : "findings-" + (page + 1) + ".html";
  }

  private void page(int page, Map<String, String> commands, Html html) throws IOException {
    VerdictSection verdict = new VerdictSection(run, policy, entries);
    html.begin(verdict.title());
    verdict.write(html);
    writeNavigation(page, html);
    html.markup("</header>\n<main>\n<h2 id=\"results\">Results</h2>\n");
    if (shown() < entries.size()) {
      html.element(
          "p",
          "The pages show the "
              + shown()
              + " most important of "
              + entries.size()
              + " results; redflag.json has all.");
    }
    int first = page * A_PAGE;
    if (entries.isEmpty()) {
      html.element("p", "None.");
    } else {
      new ResultList(html, sources, commands, id -> linkTo(id, page))
          .write(entries.subList(first, Math.min(shown(), first + A_PAGE)), first + 1);
    }
    if (page == 0) {
      html.markup("<div id=\"account\">\n");
      NoticeSection.write(run, digest, html);
      writeChecked(html);
      html.markup("</div>\n");
    }
    html.element(
        "p",
        "Redflag %s, detector %s, JVM %s."
            .formatted(run.tool().version(), run.tool().detector(), run.tool().jdk()));
    html.markup("</main>\n").end(!entries.isEmpty());
  }

  /** An answer counts the tests of all steps in one way, so the sections then add no counts. */
  private void writeChecked(Html html) throws IOException {
    html.markup("<h2 id=\"checked\">Checked</h2>\n");
    if (digest != null) {
      html.list(digest.checked());
    }
    RowSection.write(run.rehearsals(), digest == null, html);
    FailureSection.write(run.exploration(), digest == null, html);
    new SharingSection(sources, html).write(run.coverage().sharing(), run.scan(), digest == null);
  }

  private String linkTo(String id, int from) {
    int page = pagesById.getOrDefault(id, from);
    return (page == from ? "" : name(page)) + "#" + id;
  }

  private void writeNavigation(int page, Html html) throws IOException {
    html.markup("<nav aria-label=\"sections\">");
    for (int i = 0; pages() > 1 && i < pages(); i++) {
      String label = "results " + (i * A_PAGE + 1) + " to " + Math.min(shown(), (i + 1) * A_PAGE);
      html.markup(
          i == page
              ? "<b aria-current=\"page\">" + label + "</b> · "
              : "<a href=\"" + name(i) + "\">" + label + "</a> · ");
    }
    String start = "<a href=\"" + (page == 0 ? "" : INDEX);
    html.markup(start + "#notes\">" + NoticeSection.titleOf(digest) + "</a> · ");
    html.markup(start + "#checked\">Checked</a> · ");
    html.markup("<a href=\"" + COVERAGE + "\">Coverage and blind spots</a></nav>\n");
  }
}
