package dev.redflag.report.json;

import static dev.redflag.report.json.JsonMembers.objects;
import static dev.redflag.report.json.JsonMembers.optional;
import static dev.redflag.report.json.JsonMembers.required;
import static dev.redflag.report.json.JsonMembers.strings;
import static dev.redflag.report.json.JsonMembers.text;
import static dev.redflag.report.json.JsonMembers.writeAll;

import com.google.gson.JsonObject;
import com.google.gson.stream.JsonWriter;
import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.finding.Candidate.Trait;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.analysis.scan.Change;
import dev.redflag.analysis.scan.Scan;
import dev.redflag.report.text.ScanText;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes and reads the keys {@code candidates} and {@code scan}. */
@NullMarked
public final class ScanJson {
  private ScanJson() {}

  public static void write(JsonWriter out, @Nullable Scan scan) throws IOException {
    if (scan == null) {
      return;
    }
    out.name("scan").beginObject().name("classes").value(scan.classes());
    writeAll(out, "skipped", scan.skipped());
    writeAll(out, "limited", scan.limited());
    Scan.Since since = scan.since();
    if (since != null) {
      out.name("since").value(since.revision());
      writeAll(out, "older", since.older());
    }
    out.endObject().name("candidates").beginArray();
    for (Candidate c : scan.candidates()) {
      out.beginObject().name("id").value(c.id()).name("variable").value(c.variable());
      writeAll(out, "sharedThrough", c.sharedThrough());
      out.name("object").value(c.object()).name("threadSafe").value(c.undeclaredClass());
      out.name("class").value(c.pattern().key()).name("score").value(c.score());
      out.name("likely")
          .value(c.isLikely())
          .name("static")
          .value(c.traits().contains(Trait.STATIC));
      out.name("beyondRehearsal").value(c.traits().contains(Trait.BEYOND_REHEARSAL));
      out.name("reason").value(c.reason()).name("fix").value(c.fix());
      out.name("suppressed").value(c.suppressed()).name("suppression").value(c.suppression());
      out.name("provedBy").value(c.provedBy());
      out.name("next").value(c.provedBy() == null ? ScanText.nextStep(c) : null);
      out.name("accesses").beginArray();
      for (Candidate.Use access : c.accesses()) {
        out.beginObject().name("kind").value(access.isWrite() ? "write" : "read");
        writeAll(out, "locks", access.locks());
        writeAll(out, "stack", access.stack());
        out.name("operation").value(access.operation());
        out.name("startedAt").value(access.startedAt()).name("table").value(access.table());
        out.name("staticEntry").value(access.isEntryStatic()).endObject();
      }
      out.endArray().endObject();
    }
    out.endArray();
  }

  public static @Nullable Scan read(JsonObject root) {
    if (!root.has("scan")) {
      return null;
    }
    JsonObject scan = root.get("scan").getAsJsonObject();
    String since = optional(scan, "since");
    return new Scan(
        required(scan, "classes").getAsInt(),
        objects(root, "candidates").stream().map(ScanJson::candidate).toList(),
        strings(scan, "skipped"),
        strings(scan, "limited"),
        since == null
            ? null
            : new Scan.Since(since, Change.NONE, List.of(), strings(scan, "older")));
  }

  private static Candidate candidate(JsonObject o) {
    List<JsonObject> accesses = objects(o, "accesses");
    if (accesses.size() != 2) {
      throw new IllegalArgumentException("a candidate needs two accesses");
    }
    return new Candidate(
        text(o, "variable"),
        optional(o, "object"),
        strings(o, "sharedThrough"),
        optional(o, "threadSafe"),
        RaceClass.ofKey(text(o, "class")),
        required(o, "score").getAsInt(),
        text(o, "reason"),
        text(o, "fix"),
        access(accesses.get(0)),
        access(accesses.get(1)),
        optional(o, "suppression"),
        optional(o, "provedBy"),
        traits(o));
  }

  /** A release that did not write {@code likely} showed every candidate. */
  private static Set<Trait> traits(JsonObject o) {
    Set<Trait> traits = EnumSet.noneOf(Trait.class);
    if (!o.has("likely") || JsonMembers.isSet(o, "likely")) {
      traits.add(Trait.LIKELY);
    }
    if (JsonMembers.isSet(o, "static")) {
      traits.add(Trait.STATIC);
    }
    if (JsonMembers.isSet(o, "beyondRehearsal")) {
      traits.add(Trait.BEYOND_REHEARSAL);
    }
    return traits;
  }

  private static Candidate.Use access(JsonObject o) {
    return new Candidate.Use(
        "write".equals(optional(o, "kind")),
        strings(o, "locks"),
        strings(o, "stack"),
        JsonMembers.isSet(o, "staticEntry"),
        optional(o, "operation"),
        optional(o, "startedAt"),
        optional(o, "table"));
  }
}
