package dev.redflag.report.junit;

import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.rows.RowRace;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Verdict;
import dev.redflag.report.text.FailureText;
import dev.redflag.report.text.FindingText;
import dev.redflag.report.text.RowText;
import dev.redflag.report.text.RunText;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Writes a run as JUnit XML for build servers, with one test case per finding. The case fails if
 * the finding fails the run, and is skipped otherwise.
 */
@NullMarked
public final class JunitReport {
  /** Well below GitLab's limit of 30 MB, and below the 10 MB of common XML parsers. */
  private static final int MAX_BYTES = 9_500_000;

  private final StringBuilder cases = new StringBuilder();
  private long bytes;
  private int tests;
  private int failures;
  private int errors;
  private int skipped;

  private JunitReport() {}

  /** Writes a run. */
  public static void write(Run run, FailurePolicy policy, Writer out) throws IOException {
    JunitReport report = new JunitReport();
    run.failures().forEach(report::addFailure);
    run.rowRaces().forEach(race -> report.addRowRace(race, policy.fails(race)));
    report.addFindings(run.findings(), policy);
    Verdict verdict = Verdict.of(run, policy);
    if (verdict == Verdict.INCOMPLETE || verdict == Verdict.NOTHING_CHECKED) {
      report.errors++;
      String text = escaped(new RunText(run, policy).notices());
      report.add(
          "redflag",
          "the run was checked",
          "<error message=\"" + verdict.reason() + "\">" + text + "</error>");
    } else if (report.tests == 0) {
      report.add("redflag", "no data race", "");
    }
    out.write("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    out.write(
        "<testsuite name=\"redflag\" tests=\"" + report.tests + "\" failures=\"" + report.failures);
    out.write("\" errors=\"" + report.errors + "\" skipped=\"" + report.skipped + "\">\n");
    out.append(report.cases).write("</testsuite>\n");
    out.flush();
  }

  private void addFailure(Failure f) {
    failures += f.fails() ? 1 : 0;
    skipped += f.fails() ? 0 : 1;
    String attributes = "type=\"" + f.kind().key() + "\" message=\"" + escaped(f.message()) + "\"";
    add(
        f.test() == null ? "redflag" : f.test(),
        "failed schedule " + f.id(),
        !f.fails()
            ? "<skipped message=\"" + (f.suppressed() ? "suppressed" : "suspected") + "\"/>"
            : "<failure " + attributes + ">" + escaped(FailureText.of(f)) + "</failure>");
  }

  private void addRowRace(RowRace race, boolean fails) {
    failures += fails ? 1 : 0;
    skipped += fails ? 0 : 1;
    String attributes =
        "type=\"" + race.pattern().key() + "\" message=\"" + escaped(race.difference()) + "\"";
    add(
        race.method(),
        "race on rows " + race.id(),
        fails
            ? "<failure " + attributes + ">" + escaped(RowText.of(race)) + "</failure>"
            : "<skipped message=\"" + (race.suppressed() ? "suppressed" : "suspected") + "\"/>");
  }

  private void addFindings(List<Finding> findings, FailurePolicy policy) {
    int written = 0;
    while (written < findings.size() && bytes < MAX_BYTES) {
      addFinding(findings.get(written++), policy);
    }
    List<Finding> rest = findings.subList(written, findings.size());
    if (!rest.isEmpty()) {
      String message = "message=\"They do not fit into this file; the JSON report has all.\"";
      boolean fails = rest.stream().anyMatch(policy::fails);
      failures += fails ? 1 : 0;
      skipped += fails ? 0 : 1;
      add(
          "redflag",
          Plural.of(rest.size(), "more finding"),
          (fails ? "<failure " : "<skipped ") + message + "/>");
    }
  }

  private void addFinding(Finding f, FailurePolicy policy) {
    List<String> byTests = f.context().tests();
    String inTest = byTests.isEmpty() ? "" : " in " + byTests.get(0);
    String body;
    if (policy.fails(f)) {
      failures++;
      String message =
          f.kind().title() + inTest + ", " + f.raceClass().key() + ": " + f.raceClass().sentence();
      body =
          "<failure type=\""
              + f.raceClass().key()
              + "\" message=\""
              + escaped(message)
              + "\">"
              + escaped(FindingText.of(f))
              + "</failure>";
    } else {
      skipped++;
      body =
          "<skipped message=\""
              + escaped(f.suppressed() ? "suppressed" : whyPassing(f, policy) + inTest)
              + "\"/>";
    }
    add(f.variable(), f.kind().noun() + " " + f.id(), body);
  }

  private static String whyPassing(Finding f, FailurePolicy policy) {
    return policy.shows(f)
        ? "suspected race"
        : (f.kind().isRace() ? "race" : f.kind().noun())
            + " inside the dependency "
            + f.context().jar();
  }

  private void add(String className, String name, String body) {
    String start =
        "  <testcase classname=\"" + escaped(className) + "\" name=\"" + escaped(name) + "\"";
    String element = start + (body.isEmpty() ? "/>\n" : ">\n    " + body + "\n  </testcase>\n");
    tests++;
    bytes += element.getBytes(StandardCharsets.UTF_8).length;
    cases.append(element);
  }

  /** Escapes a text for an attribute or an element. What XML 1.0 cannot hold becomes "?". */
  private static String escaped(String plain) {
    StringBuilder out = new StringBuilder(plain.length() + 16);
    plain
        .codePoints()
        .forEach(
            c -> {
              switch (c) {
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '&' -> out.append("&amp;");
                case '"' -> out.append("&quot;");
                case '\n', '\t' -> out.appendCodePoint(c);
                default -> out.appendCodePoint(isAllowed(c) ? c : '?');
              }
            });
    return out.toString();
  }

  private static boolean isAllowed(int c) {
    return (c >= ' ' && c < 0xD800) || (c >= 0xE000 && c < 0xFFFE) || c > 0xFFFF;
  }
}
