package dev.redflag.report.json;

import static dev.redflag.report.json.JsonMembers.optionalStrings;
import static dev.redflag.report.json.JsonMembers.text;
import static dev.redflag.report.json.JsonMembers.textIfPresent;
import static dev.redflag.report.json.JsonMembers.writeIfPresent;

import com.google.gson.JsonObject;
import com.google.gson.stream.JsonWriter;
import dev.redflag.analysis.finding.AccessContext;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.FindingContext.Owner;
import dev.redflag.analysis.finding.FindingContext.SharedObject;
import dev.redflag.analysis.run.Notice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Writes and reads the JSON keys of contexts and notices. Files of release 0.1.0 have none. */
@NullMarked
final class ContextJson {
  private ContextJson() {}

  static void write(JsonWriter out, FindingContext context) throws IOException {
    out.name("origin").value(context.origin().key());
    out.name("scope").value(context.inTestCode() ? FindingContext.TEST_SCOPE : "main");
    writeIfPresent(out, "jar", context.jar());
    writeIfPresent(out, "module", context.module());
    JsonMembers.writeAll(out, "tests", context.tests());
    SharedObject object = context.object();
    if (object != null) {
      out.name("object").beginObject();
      out.name("type").value(object.type());
      out.name(object.held() ? "holder" : "usedIn").value(object.place());
      out.endObject();
    }
    Owner owner = context.owner();
    if (owner != null) {
      out.name("partOf").beginObject();
      out.name("type").value(owner.type());
      writeIfPresent(out, "holder", owner.holder());
      out.name("structure").value(owner.structure());
      out.endObject();
    }
    JsonMembers.writeIfAny(out, "sharedThrough", context.sharedThrough());
    writeIfPresent(out, "sharedField", context.sharedField());
    writeIfPresent(out, "doubt", context.doubt());
    writeIfPresent(out, "advice", context.fix());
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
      shared = new SharedObject(text(object, "type"), place, held);
    }
    return new FindingContext(
        Origin.ofKey(textIfPresent(o, "origin")),
        textIfPresent(o, "jar"),
        textIfPresent(o, "module"),
        optionalStrings(o, "tests"),
        shared,
        textIfPresent(o, "doubt"),
        EvidenceJson.read(o),
        FindingContext.TEST_SCOPE.equals(textIfPresent(o, "scope")),
        textIfPresent(o, "advice"),
        optionalStrings(o, "sharedThrough"),
        textIfPresent(o, "sharedField"),
        o.has("partOf") ? owner(o.getAsJsonObject("partOf")) : null,
        null);
  }

  private static Owner owner(JsonObject o) {
    return new Owner(text(o, "type"), textIfPresent(o, "holder"), text(o, "structure"));
  }

  static void write(JsonWriter out, AccessContext context) throws IOException {
    writeIfPresent(out, "projectFrame", context.projectFrame());
    writeIfPresent(out, "test", context.test());
    if (context.startedByTest()) {
      out.name("startedByTest").value(true);
    }
    JsonMembers.writeIfAny(out, "submittedAt", context.submittedAt());
  }

  static AccessContext access(JsonObject o) {
    return new AccessContext(
        textIfPresent(o, "projectFrame"),
        textIfPresent(o, "test"),
        optionalStrings(o, "submittedAt"),
        JsonMembers.isSet(o, "startedByTest"));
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
      for (JsonObject notice : JsonMembers.objects(root, "notices")) {
        Notice.Kind kind = Notice.Kind.ofKey(text(notice, "kind"));
        notices.add(new Notice(kind, text(notice, "text")));
      }
    }
    return notices;
  }
}
