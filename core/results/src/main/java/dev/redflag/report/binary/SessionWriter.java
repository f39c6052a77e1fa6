package dev.redflag.report.binary;

import com.google.gson.stream.JsonWriter;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Coverage.Unmodelled;
import dev.redflag.analysis.run.Coverage.Untouched;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.report.json.ExplorationJson;
import dev.redflag.report.json.ReportJsonWriter;
import dev.redflag.report.json.RowsJson;
import dev.redflag.report.json.ScanJson;
import dev.redflag.report.json.SharingJson;
import dev.redflag.runtime.format.BlockSink;
import dev.redflag.runtime.format.BlockWriter;
import dev.redflag.runtime.format.ContainerFormat;
import dev.redflag.text.Secrets;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Writes a session file, finding by finding. Guarded by whoever holds it. */
public final class SessionWriter {
  final BlockWriter out;
  private final Map<String, Integer> texts = new HashMap<>();
  private final Secrets secrets = Secrets.ofThisJvm();

  /** Begins a session's file. */
  public SessionWriter(BlockSink sink, Tool tool) {
    out = new BlockWriter(sink, ContainerFormat.SESSION, SessionFormat.FINDINGS);
    out.begin(SessionFormat.TOOL);
    out.text(tool.version()).text(tool.detector()).text(tool.jdk());
  }

  /** Writes a whole run into a file; what it held before is gone. */
  public static void write(Run run, Path file) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    try (OutputStream to = new BufferedOutputStream(Files.newOutputStream(file))) {
      SessionWriter writer = new SessionWriter(to::write, run.tool());
      for (Finding f : run.findings()) {
        writer.add(f);
      }
      writer.coverage(run);
      run.notices().forEach(writer::notice);
      writer.exploration(run);
      Throwable failure = writer.finish();
      if (failure != null) {
        throw new IOException(failure);
      }
    }
  }

  /** Adds a finding; its count adds to what the file has for its id. */
  public void add(Finding f) {
    int id = text(f.id());
    int variable = text(f.variable());
    int accuracy = text(f.accuracy());
    int raceClass = text(f.raceClass().key());
    int reason = text(f.reason());
    int suppression = text(f.suppression());
    PendingRecord current = access(f.current(), f.caught() ? SessionFormat.CAUGHT : 0);
    PendingRecord earlier = access(f.earlier(), 0);
    ContextRecords.write(f, this);
    if (f.context().evidence() != null) {
      EvidenceRecords.write(f.context().evidence(), this);
    }
    out.begin(SessionFormat.FINDING);
    out.number(id).number(variable).number(f.kind().ordinal()).number(f.index() + 1);
    out.number(f.confidence().ordinal()).number(f.level()).number(accuracy);
    out.number(raceClass).number(reason).longNumber(f.count()).number(suppression);
    current.appendTo(out);
    earlier.appendTo(out);
  }

  /** Sets the count of a finding that was added. */
  public void count(String id, long count) {
    int number = text(id);
    out.begin(SessionFormat.COUNT);
    out.number(number).longNumber(count);
  }

  /** Adds what was looked at, and the records that follow it. */
  public void coverage(Run run) {
    Coverage coverage = run.coverage();
    out.begin(SessionFormat.COVERAGE).number(coverage.classes());
    out.number(coverage.untouched().size());
    for (Untouched u : coverage.untouched()) {
      out.text(u.className()).text(u.reason());
    }
    out.number(coverage.unmodelled().size());
    for (Unmodelled u : coverage.unmodelled()) {
      out.text(u.method()).text(u.site()).longNumber(u.calls());
    }
    out.longNumber(coverage.dropped());
    if (coverage.fast() != null) {
      out.begin(SessionFormat.FAST_MODE);
      out.longNumber(coverage.fast().retiredSites()).longNumber(coverage.fast().rearmings());
    }
    if (coverage.sharing() != null) {
      json(SessionFormat.SHARING, json -> SharingJson.write(json, coverage.sharing()));
    }
    if (run.scan() != null) {
      json(SessionFormat.SCAN, json -> ScanJson.write(json, run.scan()));
    }
    if (run.rehearsals() != null) {
      json(SessionFormat.REHEARSALS, json -> RowsJson.write(json, run.rehearsals()));
    }
  }

  private interface Members {
    void write(JsonWriter json) throws IOException;
  }

  /** Writes a record that holds a JSON object, with one text per line. */
  private void json(int record, Members members) {
    StringWriter text = new StringWriter();
    try (JsonWriter json = new ReportJsonWriter(text)) {
      json.setIndent(" ");
      members.write(json.beginObject());
      json.endObject();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    new PendingRecord(this).texts(List.of(text.toString().split("\n", -1))).writeAs(record);
  }

  /** Adds the results of exploration, if a run has any. */
  public void exploration(Run run) {
    if (run.exploration() != null) {
      json(SessionFormat.EXPLORATION, json -> ExplorationJson.writeWithSchedules(json, run));
    }
  }

  /** Adds a notice. */
  public void notice(Notice notice) {
    out.begin(SessionFormat.NOTICE);
    out.text(notice.kind().key()).text(secrets.hideIn(notice.text()));
  }

  /** Lets what was added outlive a kill; returns false if it could not be written. */
  public boolean flush() {
    out.flush();
    return out.failure() == null;
  }

  /** Ends the file; returns why it is not whole, or null. */
  public Throwable finish() {
    out.finish();
    return out.failure();
  }

  /** The number of a text, defined here where it is new. */
  int text(String text) {
    if (text == null) {
      return 0;
    }
    Integer known = texts.get(text);
    if (known != null) {
      return known;
    }
    int number = texts.size() + 1;
    texts.put(text, number);
    out.begin(SessionFormat.TEXT);
    out.text(secrets.hideIn(text));
    return number;
  }

  /** An access whose texts are defined. */
  private PendingRecord access(FindingAccess access, int flags) {
    PendingRecord record = new PendingRecord(this);
    record.number(
        flags
            | (access.write() ? SessionFormat.WRITE : 0)
            | (access.locksKnown() ? SessionFormat.LOCKS_KNOWN : 0)
            | (access.wholeStack() ? SessionFormat.WHOLE_STACK : 0)
            | (access.site() != null ? SessionFormat.SITE : 0)
            | (access.value() != null ? SessionFormat.VALUE : 0)
            | (access.replaced() != null ? SessionFormat.REPLACED : 0));
    record.text(access.thread()).texts(access.locks()).texts(access.stack());
    record.texts(access.startedAt()).text(access.operation()).text(access.synchronization());
    for (String flagged : new String[] {access.site(), access.value(), access.replaced()}) {
      if (flagged != null) {
        record.text(flagged);
      }
    }
    return record;
  }
}
