package dev.redflag.report.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.stream.JsonWriter;
import dev.redflag.analysis.finding.AccessContext;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.FindingContext.SharedObject;
import dev.redflag.analysis.run.Notice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes and reads the JSON keys of contexts and notices. Files of release 0.1.0 have none. */
@NullMarked
final class ContextJson {
  private ContextJson() {}

  static void write(JsonWriter out, FindingContext context) throws IOException {
    out.name("origin").value(context.origin().key());
    out.name("scope").value(context.inTestCode() ? FindingContext.TEST_SCOPE : "main");
    optional(out, "jar", context.jar());
    optional(out, "module", context.module());
    JsonReport.strings(out.name("tests"), context.tests());
    SharedObject object = context.object();
    if (object != null) {
      out.name("object").beginObject();
      out.name("type").value(object.type());
      out.name(object.held() ? "holder" : "usedIn").value(object.place());
      out.endObject();
    }
    if (context.root() != null) {
      JsonReport.strings(out.name("sharedThrough"), context.sharedThrough());
    }
    optional(out, "sharedField", context.sharedField());
    optional(out, "doubt", context.doubt());
    optional(out, "advice", context.fix());
    if (context.evidence() != null) {
      EvidenceJson.write(out, context.evidence());
    }
  }

  static FindingContext finding(JsonObject o) {
    SharedObject shared = null;
    if (o.has("object")) {
      JsonObject object = o.getAsJsonObject("object");
      boolean held = object.has("holder");
      String place = object.get(held ? "holder" : "usedIn").getAsString();
      shared = new SharedObject(object.get("type").getAsString(), place, held);
    }
    return new FindingContext(
        Origin.ofKey(optional(o, "origin")),
        optional(o, "jar"),
        optional(o, "module"),
        JsonInput.strings(o, "tests"),
        shared,
        optional(o, "doubt"),
        EvidenceJson.read(o),
        FindingContext.TEST_SCOPE.equals(optional(o, "scope")),
        optional(o, "advice"),
        JsonInput.strings(o, "sharedThrough"),
        optional(o, "sharedField"));
  }

  static void write(JsonWriter out, AccessContext context) throws IOException {
    optional(out, "projectFrame", context.projectFrame());
    optional(out, "test", context.test());
    if (context.startedByTest()) {
      out.name("startedByTest").value(true);
    }
    if (!context.submittedAt().isEmpty()) {
      JsonReport.strings(out.name("submittedAt"), context.submittedAt());
    }
  }

  static AccessContext access(JsonObject o) {
    return new AccessContext(
        optional(o, "projectFrame"),
        optional(o, "test"),
        JsonInput.strings(o, "submittedAt"),
        o.has("startedByTest") && o.get("startedByTest").getAsBoolean());
  }

  static void write(JsonWriter out, List<Notice> notices) throws IOException {
    out.name("notices").beginArray();
    for (Notice notice : notices) {
      out.beginObject();
      out.name("kind").value(notice.kind().key());
      out.name("text").value(notice.text());
      out.endObject();
    }
    out.endArray();
  }

  static List<Notice> notices(JsonObject root) {
    List<Notice> notices = new ArrayList<>();
    if (root.has("notices")) {
      for (JsonElement element : root.getAsJsonArray("notices")) {
        JsonObject notice = element.getAsJsonObject();
        Notice.Kind kind = Notice.Kind.ofKey(notice.get("kind").getAsString());
        notices.add(new Notice(kind, notice.get("text").getAsString()));
      }
    }
    return notices;
  }

  static void optional(JsonWriter out, String name, @Nullable String value) throws IOException {
    if (value != null) {
      out.name(name).value(value);
    }
  }

  static @Nullable String optional(JsonObject o, String name) {
    return o.has(name) ? o.get(name).getAsString() : null;
  }
}
