package dev.redflag.report.junit;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Verdict;
import dev.redflag.report.text.Description;
import dev.redflag.report.text.ResultText;
import dev.redflag.report.text.RunText;
import dev.redflag.text.Markup;
import dev.redflag.text.Plural;
import dev.redflag.text.Secrets;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Writes a run as JUnit XML for build servers, with one test case per finding. The case fails if
 * the finding fails the run, and is skipped otherwise.
 */
@NullMarked
public final class JunitReport {
  /** Well below GitLab's limit of 30 MB, and below the 10 MB of common XML parsers. */
  private static final int MAX_BYTES = 9_500_000;

  private static final Pattern NOT_XML =
      Pattern.compile("[^\\t\\n -\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}]");

  private final StringBuilder cases = new StringBuilder();
  private final Secrets secrets = Secrets.ofThisJvm();
  private long bytes;
  private int tests;
  private int failures;
  private int errors;
  private int skipped;

  private JunitReport() {}

  /** Writes a run. */
  public static void write(Run run, FailurePolicy policy, Writer out) throws IOException {
    JunitReport report = new JunitReport();
    report.addAll(
        run.results().stream().filter(r -> r.family() != Result.Family.CANDIDATE).toList(), policy);
    Verdict verdict = Verdict.of(run, policy);
    if (verdict == Verdict.INCOMPLETE || verdict == Verdict.NOTHING_CHECKED) {
      report.errors++;
      String text = report.escaped(new RunText(run, policy).notices());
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

  private void addAll(List<Result> findings, FailurePolicy policy) {
    int written = 0;
    while (written < findings.size() && bytes < MAX_BYTES) {
      addResult(findings.get(written++), policy);
    }
    List<Result> rest = findings.subList(written, findings.size());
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

  private void addResult(Result result, FailurePolicy policy) {
    Description description = Description.of(result);
    String body;
    if (policy.fails(result)) {
      failures++;
      body =
          "<failure type=\"%s\" message=\"%s\">%s</failure>"
              .formatted(
                  description.pattern(),
                  escaped(description.sentence()),
                  escaped(ResultText.of(result)));
    } else {
      skipped++;
      body = "<skipped message=\"" + escaped(whyPassing(result, policy)) + "\"/>";
    }
    add(description.subject(), description.noun() + " " + result.id(), body);
  }

  private static String whyPassing(Result result, FailurePolicy policy) {
    if (result.suppressed() || !(result instanceof Finding f)) {
      return result.suppressed() ? "suppressed" : "suspected";
    }
    String inTest = f.tests().isEmpty() ? "" : " in " + f.tests().get(0);
    String noun = f.kind().isRace() ? "race" : f.kind().noun();
    return (policy.shows(f)
            ? "suspected race"
            : noun + " inside the dependency " + f.context().jar())
        + inTest;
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
  private String escaped(String plain) {
    return Markup.escape(NOT_XML.matcher(secrets.hideIn(plain)).replaceAll("?"));
  }
}
