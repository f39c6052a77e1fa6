package dev.redflag.report.sarif;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.stream.JsonWriter;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.text.Secrets;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/**
 * Writes a run as SARIF 2.1.0 that code scanning accepts: one rule per pattern, and one result per
 * finding.
 *
 * <p>Suppressed and baselined findings are left out, because GitHub opens an alert for every
 * result. If the limits on size cut the results, the most important ones stay and a notification
 * says so.
 */
@NullMarked
public final class SarifReport {
  private static final String SCHEMA =
      "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json";

  /** GitHub shows this many results of a run. */
  private static final int MAX_RESULTS = 5_000;

  /** Keeps the file below 10 MB even before compression. */
  private static final int MAX_RESULT_BYTES = 9_500_000;

  /** Later results are not indented, so that more of them fit. */
  private static final int INDENTED_RESULTS = 50;

  private static final int MAX_NOTICES = 50;

  private SarifReport() {}

  /**
   * Writes a run.
   *
   * @param sources where its source files are looked for
   */
  public static void write(Run run, SourceRoots sources, Writer to) throws IOException {
    Secrets secrets = Secrets.ofThisJvm();
    List<String> results = results(run, sources, secrets);
    JsonWriter out = new JsonWriter(to);
    out.setIndent("  ");
    out.setHtmlSafe(false);
    out.beginObject();
    out.name("$schema").value(SCHEMA);
    out.name("version").value("2.1.0");
    out.name("runs").beginArray().beginObject();
    tool(out, run);
    // An upload closes the alerts of its category that it lacks, so each partial view has its own.
    String category =
        (run.isScanOnly() ? "-scan" : "")
            + ((run.scan() != null && run.scan().since() != null) ? "-change" : "");
    if (!category.isEmpty()) {
      out.name("automationDetails")
          .beginObject()
          .name("id")
          .value("redflag" + category + '/')
          .endObject();
    }
    invocation(out, run, results.size(), secrets);
    out.name("originalUriBaseIds").beginObject().name("SRCROOT").beginObject();
    out.name("description").beginObject().name("text").value("the root of the repository");
    out.endObject().endObject().endObject();
    out.name("results").beginArray();
    for (String result : results) {
      out.jsonValue(result);
    }
    out.endArray();
    out.name("columnKind").value("utf16CodeUnits");
    out.endObject().endArray().endObject();
    to.write('\n');
    to.flush();
  }

  /**
   * A proved candidate is left out, because its finding has a result. So is a suspected failure.
   */
  private static List<Result> listed(Run run) {
    return run.openResults().stream()
        .filter(
            result ->
                result.match(
                    finding -> true,
                    failure -> !failure.suspected(),
                    rows -> true,
                    candidate -> candidate.provedBy() == null))
        .toList();
  }

  private static List<String> results(Run run, SourceRoots sources, Secrets secrets) {
    List<String> results = new ArrayList<>();
    long bytes = 0;
    for (Result listed : listed(run)) {
      JsonObject tree = SarifResult.of(listed, sources, secrets);
      String result = results.size() < INDENTED_RESULTS ? indented(tree) : tree.toString();
      bytes += result.getBytes(StandardCharsets.UTF_8).length;
      if (results.size() == MAX_RESULTS || bytes > MAX_RESULT_BYTES) {
        break;
      }
      results.add(result);
    }
    return results;
  }

  private static String indented(JsonObject result) {
    String text =
        new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create().toJson(result);
    return text.replace("\n", "\n        ");
  }

  private static void invocation(JsonWriter out, Run run, int written, Secrets secrets)
      throws IOException {
    List<Notice> notices =
        new ArrayList<>(run.notices().subList(0, Math.min(run.notices().size(), MAX_NOTICES)));
    int all = listed(run).size();
    if (written < all) {
      String text =
          String.format(
              Locale.ROOT,
              "The %,d most important of %,d findings are in this file; the JSON report has all.",
              written,
              all);
      notices.add(new Notice(Notice.Kind.WARNING, text));
    }
    out.name("invocations").beginArray().beginObject();
    out.name("executionSuccessful").value(run.notices().stream().noneMatch(SarifReport::isError));
    if (!notices.isEmpty()) {
      out.name("toolExecutionNotifications").beginArray();
      for (Notice notice : notices) {
        out.beginObject().name("level").value(isError(notice) ? "error" : "warning");
        out.name("message")
            .jsonValue(SarifResult.message(notice.text(), secrets).toString())
            .endObject();
      }
      out.endArray();
    }
    out.endObject().endArray();
  }

  private static boolean isError(Notice notice) {
    return notice.kind() == Notice.Kind.INCOMPLETE
        || notice.kind() == Notice.Kind.NOTHING_CHECKED
        || notice.kind() == Notice.Kind.PARTIAL;
  }

  private static void tool(JsonWriter out, Run run) throws IOException {
    out.name("tool").beginObject().name("driver").beginObject();
    out.name("name").value("Redflag");
    out.name("version").value(run.tool().version());
    out.name("rules").beginArray();
    for (RaceClass pattern : RaceClass.values()) {
      out.beginObject();
      out.name("id").value(ruleId(pattern));
      text(out, "shortDescription", pattern.title() + ": " + pattern.key().replace('-', ' '));
      text(out, "fullDescription", pattern.title() + ": " + pattern.sentence() + ".");
      text(out, "help", "Fix: " + pattern.repair() + ".");
      out.name("defaultConfiguration").beginObject();
      out.name("level").value(pattern.benign() ? "note" : "error").endObject();
      out.endObject();
    }
    for (Result.Family family : listed(run).stream().map(Result::family).distinct().toList()) {
      if (family != Result.Family.FINDING) {
        SarifRule rule = SarifRule.of(family);
        out.beginObject().name("id").value(rule.id());
        text(out, "shortDescription", rule.title());
        text(out, "fullDescription", rule.description());
        text(out, "help", rule.help());
        out.endObject();
      }
    }
    out.endArray().endObject().endObject();
  }

  private static void text(JsonWriter out, String name, String text) throws IOException {
    out.name(name).beginObject().name("text").value(text).endObject();
  }

  static String ruleId(RaceClass pattern) {
    return "redflag/" + pattern.key();
  }
}
