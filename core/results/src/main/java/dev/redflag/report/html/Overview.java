package dev.redflag.report.html;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Finding.Confidence;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.finding.RaceGroup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The top of the report: totals, and the new races by module, package, jar and test. */
@NullMarked
final class Overview {
  /** Rows of a table that are shown before it folds. */
  private static final int OPEN_ROWS = 8;

  /** A longer table of tests is folded as a whole, so that the races stay on the first screen. */
  private static final int OPEN_TESTS = 3;

  /**
   * One line of a table.
   *
   * @param key identifies the row in the page's filter
   */
  private record Row(int key, String name, List<RaceGroup> groups) {}

  private final List<RaceGroup> groups;
  private final Map<String, List<Row>> tables = new LinkedHashMap<>();
  private final IdentityHashMap<RaceGroup, StringBuilder> keys = new IdentityHashMap<>();
  private int rows;

  Overview(List<RaceGroup> groups) {
    this.groups = groups;
    addTable("Module", f -> Stream.ofNullable(f.context().module()));
    addTable("Package", f -> Stream.of(packageOf(f)));
    addTable("Jar", f -> Stream.ofNullable(f.context().jar()));
    addTable("Test", f -> f.context().tests().stream());
  }

  private void addTable(String title, Function<Finding, Stream<String>> namesOf) {
    Map<String, Row> byName = new LinkedHashMap<>();
    for (RaceGroup group : groups) {
      if (!group.findings().get(0).suppressed()) {
        for (String name : group.findings().stream().flatMap(namesOf).distinct().toList()) {
          Row row = byName.computeIfAbsent(name, key -> new Row(++rows, key, new ArrayList<>()));
          row.groups().add(group);
          keys.computeIfAbsent(group, key -> new StringBuilder(" ")).append(row.key()).append(' ');
        }
      }
    }
    List<Row> sorted = new ArrayList<>(byName.values());
    sorted.sort(
        Comparator.comparingLong((Row row) -> -count(row.groups(), Overview::isProject))
            .thenComparingInt(row -> -row.groups().size()));
    tables.put(title, sorted);
  }

  private static String packageOf(Finding f) {
    String frame = FindingSection.location(f);
    String className = frame == null ? "" : Frames.className(frame);
    int dot = className.lastIndexOf('.');
    return dot < 0 ? "(default package)" : className.substring(0, dot);
  }

  /** Returns the keys of the rows that count a group, each between spaces. */
  String keysOf(RaceGroup group) {
    StringBuilder ofGroup = keys.get(group);
    return ofGroup == null ? "" : ofGroup.toString();
  }

  /**
   * Writes the overview.
   *
   * @param link returns the address of a group's entry
   */
  void write(Html html, Function<RaceGroup, String> link) throws IOException {
    html.markup("<section id=\"overview\" aria-label=\"overview\">\n<dl class=\"totals\">\n");
    total(html, "in the project", f -> !f.suppressed() && isProject(f));
    total(html, "in dependencies", f -> !f.suppressed() && !isProject(f));
    total(
        html,
        "of these only suspected",
        f -> !f.suppressed() && f.confidence() == Confidence.SUSPECTED);
    total(html, "known from the baseline", Finding::known);
    total(html, "suppressed", f -> f.suppressed() && !f.known());
    html.markup("</dl>\n<div class=\"tables\">\n");
    for (Map.Entry<String, List<Row>> table : tables.entrySet()) {
      List<Row> all = table.getValue();
      if (table.getKey().equals("Test") && all.size() > OPEN_TESTS) {
        html.markup("<details><summary>" + all.size() + " tests</summary>\n");
        table(html, table.getKey(), all, link);
        html.markup("</details>\n");
      } else if (!all.isEmpty()) {
        html.markup("<div>\n");
        table(html, table.getKey(), all.subList(0, Math.min(all.size(), OPEN_ROWS)), link);
        if (all.size() > OPEN_ROWS) {
          html.markup("<details><summary>" + (all.size() - OPEN_ROWS) + " more</summary>\n");
          table(html, table.getKey(), all.subList(OPEN_ROWS, all.size()), link);
          html.markup("</details>\n");
        }
        html.markup("</div>\n");
      }
    }
    html.markup("</div>\n</section>\n");
  }

  private void total(Html html, String label, Predicate<Finding> counted) throws IOException {
    html.markup("<div><dt>" + label + "</dt><dd>" + count(groups, counted) + "</dd></div>\n");
  }

  private static void table(
      Html html, String title, List<Row> rows, Function<RaceGroup, String> link)
      throws IOException {
    html.markup("<table>\n<tr><th>" + title + "</th><th>Project</th><th>Dependency</th></tr>\n");
    for (Row row : rows) {
      long ofProject = count(row.groups(), Overview::isProject);
      html.markup("<tr><td><a data-row=\"" + row.key() + "\" href=\"")
          .text(link.apply(row.groups().get(0)));
      html.markup("\">").text(row.name()).markup("</a></td><td>" + ofProject + "</td><td>");
      html.markup((row.groups().size() - ofProject) + "</td></tr>\n");
    }
    html.markup("</table>\n");
  }

  private static long count(List<RaceGroup> groups, Predicate<Finding> counted) {
    return groups.stream().filter(group -> counted.test(group.findings().get(0))).count();
  }

  private static boolean isProject(Finding f) {
    return f.context().origin() == Origin.PROJECT;
  }
}
