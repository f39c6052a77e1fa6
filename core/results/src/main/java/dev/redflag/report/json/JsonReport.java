package dev.redflag.report.json;

import static dev.redflag.report.json.JsonMembers.writeIfPresent;

import com.google.gson.stream.JsonWriter;
import dev.redflag.analysis.file.WholeFile;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.Problem;
import dev.redflag.analysis.finding.Score;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Coverage.Unmodelled;
import dev.redflag.analysis.run.Coverage.Untouched;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.report.file.OutputKind;
import dev.redflag.report.text.WellFormedWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes a run as JSON. */
public final class JsonReport {
  /** The form of the file; a later one only adds to it. */
  public static final int SCHEMA = 1;

  /** The keys of the arrays of findings. */
  static final List<String> LISTS = List.of("findings", "deadlocks", "atomicity");

  private JsonReport() {}

  private static String listOf(Finding finding) {
    return finding.kind().isRace()
        ? "findings"
        : finding.kind() == Finding.Kind.DEADLOCK ? "deadlocks" : "atomicity";
  }

  /** Writes a file, and its folder where that is missing: a reader finds it whole or not at all. */
  public static void write(Run run, Path file) throws IOException {
    String objection = OutputKind.JSON.objection(file);
    if (objection != null) {
      throw new IOException(objection);
    }
    Files.createDirectories(file.toAbsolutePath().getParent());
    WholeFile.write(file, out -> write(run, new WellFormedWriter(out)));
  }

  /** Writes a run. */
  public static void write(Run run, Writer to) throws IOException {
    JsonWriter out = new ReportJsonWriter(to);
    out.setIndent("  ");
    out.setHtmlSafe(false);
    out.beginObject();
    out.name("schema").value(SCHEMA);
    tool(out.name("tool"), run.tool());
    for (String list : LISTS) {
      out.name(list).beginArray();
      for (Finding finding : run.findings()) {
        if (listOf(finding).equals(list)) {
          finding(out, finding, ExplorationJson.scheduleOf(finding, run));
        }
      }
      out.endArray();
    }
    ExplorationJson.write(out, run.exploration());
    coverage(out.name("coverage"), run.coverage());
    SharingJson.write(out, run.coverage().sharing());
    ScanJson.write(out, run.scan());
    RowsJson.write(out, run.rehearsals());
    ContextJson.write(out, run.notices());
    out.endObject();
    out.flush();
    to.write('\n');
    to.flush();
  }

  private static void tool(JsonWriter out, Tool tool) throws IOException {
    out.beginObject();
    out.name("name").value(Tool.NAME);
    out.name("version").value(tool.version());
    out.name("detector").value(tool.detector());
    out.name("jdk").value(tool.jdk());
    out.endObject();
  }

  private static void finding(JsonWriter out, Finding finding, String schedule) throws IOException {
    out.beginObject();
    out.name("id").value(finding.id());
    out.name("variable").value(finding.variable());
    out.name("kind").value(finding.kind().key());
    if (finding.index() >= 0) {
      out.name("index").value(finding.index());
    }
    out.name("confidence").value(finding.confidence().key());
    if (finding.accuracy() != null) {
      out.name("level").value(finding.level());
      out.name("accuracy").value(finding.accuracy());
    }
    if (finding.caught()) {
      out.name("caught").value(true);
    }
    ContextJson.write(out, finding.context());
    out.name("class").value(finding.raceClass().key());
    if (finding.raceClass().benign()) {
      out.name("benign").value(true);
    }
    writeIfPresent(out, "reason", finding.reason());
    out.name("problem").value(Problem.of(finding));
    out.name("rank").value(finding.rank());
    score(out.name("score"), Score.of(finding));
    out.name("count").value(finding.count());
    out.name("suppressed").value(finding.suppressed());
    if (finding.suppressed() && !finding.suppression().isEmpty()) {
      out.name("suppression").value(finding.suppression());
    }
    writeIfPresent(out, "schedule", schedule);
    out.name("accesses").beginArray();
    for (FindingAccess access : finding.accesses()) {
      access(out, access);
    }
    out.endArray();
    out.endObject();
  }

  private static void score(JsonWriter out, Score score) throws IOException {
    out.beginObject();
    out.name("total").value(score.total());
    for (Score.Part part : score.parts()) {
      out.name(part.reason()).value(part.points());
    }
    out.endObject();
  }

  private static void access(JsonWriter out, FindingAccess access) throws IOException {
    out.beginObject();
    out.name("kind").value(access.kind());
    out.name("thread").value(access.thread());
    JsonMembers.writeAll(out, "locks", access.locks());
    if (!access.locksKnown()) {
      out.name("locksKnown").value(false);
    }
    JsonMembers.writeAll(out, "stack", access.stack());
    if (!access.wholeStack()) {
      out.name("wholeStack").value(false);
    }
    JsonMembers.writeIfAny(out, "startedAt", access.startedAt());
    writeIfPresent(out, "operation", access.operation());
    writeIfPresent(out, "synchronization", access.synchronization());
    writeIfPresent(out, "site", access.site());
    writeIfPresent(out, "value", access.value());
    writeIfPresent(out, "replaced", access.replaced());
    ContextJson.write(out, access.context());
    out.endObject();
  }

  private static void coverage(JsonWriter out, Coverage coverage) throws IOException {
    out.beginObject();
    out.name("classes").value(coverage.classes());
    out.name("untouched").beginArray();
    for (Untouched u : coverage.untouched()) {
      out.beginObject();
      out.name("class").value(u.className());
      out.name("reason").value(u.reason());
      out.endObject();
    }
    out.endArray();
    out.name("unmodelled").beginArray();
    for (Unmodelled u : coverage.unmodelled()) {
      out.beginObject();
      out.name("method").value(u.method());
      if (!u.site().isEmpty()) {
        out.name("site").value(u.site());
      }
      out.name("calls").value(u.calls());
      out.endObject();
    }
    out.endArray();
    out.name("dropped").value(coverage.dropped());
    if (coverage.fast() != null) {
      out.name("mode").value("fast");
      out.name("retiredSites").value(coverage.fast().retiredSites());
      out.name("rearmings").value(coverage.fast().rearmings());
    }
    out.endObject();
  }
}
