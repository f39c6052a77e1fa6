package dev.redflag.report.html;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Coverage.Unmodelled;
import dev.redflag.analysis.run.Coverage.Untouched;
import dev.redflag.analysis.run.Run;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The page that tells what was looked at, what was not, and what no run can tell. */
final class CoveragePage {
  private static final String[] BLIND_SPOTS = {
    "Races in code that did not run, or in a thread schedule that did not occur.",
    "Races between accesses that an unrelated lock or other synchronization happened to order.",
    "Races inside the JDK, except in its XML classes, Swing models, geometry and SQL dates. Objects such as a HashMap or an ArrayList are checked where the program calls them.",
    "Races in native code, and in hidden classes that have their own bytecode.",
  };

  private static final Pattern TYPE = Pattern.compile("(\\[*)([ZBCSIJFD]|L[^;()]+;)");
  private static final Pattern DESCRIPTOR =
      Pattern.compile("\\(((?:" + TYPE + ")*)\\)(?:V|" + TYPE + ")");
  private static final List<String> PRIMITIVES =
      List.of("boolean", "byte", "char", "short", "int", "long", "float", "double");

  private CoveragePage() {}

  static void write(Run run, Html html) throws IOException {
    Coverage coverage = run.coverage();
    html.begin("Redflag: coverage and blind spots");
    html.markup(
        "<nav aria-label=\"pages\"><a href=\"" + HtmlReport.INDEX + "\">Findings</a></nav>\n");
    html.markup("</header>\n<main>\n");
    html.element("h2", "What was checked");
    html.markup("<table>\n");
    row(html, "classes checked", Integer.toString(coverage.classes()));
    row(html, "classes not checked", Integer.toString(coverage.untouched().size()));
    row(html, "JDK methods that may synchronize but are not modelled", unmodelled(coverage));
    row(html, "events dropped", Long.toString(coverage.dropped()));
    if (coverage.fast() != null) {
      row(html, "sites retired in fast mode", Long.toString(coverage.fast().retiredSites()));
      row(
          html,
          "times that retired sites were re-armed",
          Long.toString(coverage.fast().rearmings()));
    }
    html.markup("</table>\n");
    html.element("h2", "Classes that were not checked");
    if (coverage.untouched().isEmpty()) {
      html.element("p", "None.");
    } else {
      html.element("p", "Redflag cannot find a race in these classes.");
      html.markup("<table>\n<tr><th>class</th><th>reason</th></tr>\n");
      for (Untouched u : coverage.untouched()) {
        row(html, readable(u.className()), u.reason());
      }
      html.markup("</table>\n");
    }
    html.element("h2", "Synchronization that is not modelled");
    if (coverage.unmodelled().isEmpty()) {
      html.element("p", "None.");
    } else {
      html.element(
          "p",
          "If one of these calls orders the two accesses of a finding, the finding is a false positive. A custom rule, given with the option rules, fixes that.");
      html.markup("<table>\n<tr><th>method</th><th>first called at</th><th>calls</th></tr>\n");
      for (Unmodelled u : coverage.unmodelled()) {
        row(html, readable(u.method()), readable(u.site()), Long.toString(u.calls()));
      }
      html.markup("</table>\n");
    }
    suppressions(run, html);
    html.element("h2", "What Redflag cannot find");
    html.markup("<ul>\n");
    for (String spot : BLIND_SPOTS) {
      html.element("li", spot);
    }
    html.markup("</ul>\n</main>\n").end(false);
  }

  /** Returns a name with the parameter types of Java's source in place of a method's descriptor. */
  private static String readable(String name) {
    return DESCRIPTOR
        .matcher(name)
        .replaceAll(
            method ->
                TYPE.matcher(method.group(1))
                    .results()
                    .map(CoveragePage::sourceNameOf)
                    .map(Matcher::quoteReplacement)
                    .collect(Collectors.joining(", ", "(", ")")));
  }

  private static String sourceNameOf(MatchResult type) {
    String element = type.group(2);
    return (element.length() == 1
            ? PRIMITIVES.get("ZBCSIJFD".indexOf(element))
            : element.replaceAll("^L(.*/)?|;", ""))
        + "[]".repeat(type.group(1).length());
  }

  private static String unmodelled(Coverage coverage) {
    return Long.toString(coverage.unmodelled().stream().map(Unmodelled::method).distinct().count());
  }

  private static void suppressions(Run run, Html html) throws IOException {
    Map<String, Integer> uses = new TreeMap<>();
    for (Finding f : run.findings()) {
      if (f.suppressed()) {
        uses.merge(f.suppression().isEmpty() ? "unknown" : f.suppression(), 1, Integer::sum);
      }
    }
    html.element("h2", "Suppressions that cover findings");
    if (uses.isEmpty()) {
      html.element("p", "None.");
      return;
    }
    html.markup("<table>\n<tr><th>suppression</th><th>findings</th></tr>\n");
    for (Map.Entry<String, Integer> use : uses.entrySet()) {
      row(html, use.getKey(), use.getValue().toString());
    }
    html.markup("</table>\n");
  }

  private static void row(Html html, String... cells) throws IOException {
    html.markup("<tr>");
    for (String cell : cells) {
      html.markup("<td>").text(cell).markup("</td>");
    }
    html.markup("</tr>\n");
  }
}
