package dev.redflag.report.json;

import static dev.redflag.report.json.JsonMembers.objects;
import static dev.redflag.report.json.JsonMembers.optional;
import static dev.redflag.report.json.JsonMembers.optionalStrings;
import static dev.redflag.report.json.JsonMembers.required;
import static dev.redflag.report.json.JsonMembers.text;

import com.google.gson.JsonObject;
import com.google.gson.stream.JsonWriter;
import dev.redflag.analysis.run.Sharing;
import dev.redflag.analysis.run.Sharing.ProjectClass;
import dev.redflag.text.Keyed;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes and reads the keys {@code sharing} and {@code twins}. */
@NullMarked
public final class SharingJson {
  private SharingJson() {}

  public static void write(JsonWriter out, @Nullable Sharing sharing) throws IOException {
    if (sharing == null) {
      return;
    }
    TwinsJson.write(out, sharing.twins());
    out.name("sharing").beginObject().name("tests").beginObject();
    out.name("total").value(sharing.tests()).name("concurrent").value(sharing.concurrentTests());
    out.name("sharing").value(sharing.sharingTests());
    out.endObject();
    JsonMembers.writeIfPresent(out, "unknown", sharing.unknown());
    out.name("classes").beginArray();
    for (ProjectClass type : sharing.classes()) {
      out.beginObject().name("class").value(type.name());
      out.name("synchronizes").value(type.synchronizes()).name("shared").value(type.shared());
      out.name("location").value(type.location());
      JsonMembers.writeAll(out, "tests", type.tests());
      JsonMembers.writeIfAny(out, "sharedState", type.sharedState());
      out.name("fields").beginArray();
      for (Map.Entry<String, Sharing.Use> field : type.fields().entrySet()) {
        out.beginObject().name("name").value(field.getKey());
        out.name("use").value(field.getValue().key()).endObject();
      }
      out.endArray().endObject();
    }
    out.endArray().endObject();
  }

  public static @Nullable Sharing read(JsonObject root) {
    if (!root.has("sharing")) {
      return null;
    }
    JsonObject sharing = root.get("sharing").getAsJsonObject();
    JsonObject tests = required(sharing, "tests").getAsJsonObject();
    return new Sharing(
        required(tests, "total").getAsLong(),
        required(tests, "concurrent").getAsLong(),
        required(tests, tests.has("sharing") ? "sharing" : "concurrent").getAsLong(),
        objects(sharing, "classes").stream().map(SharingJson::classOf).toList(),
        optional(sharing, "unknown"),
        TwinsJson.read(root));
  }

  private static ProjectClass classOf(JsonObject type) {
    Map<String, Sharing.Use> fields = new LinkedHashMap<>();
    for (JsonObject field : objects(type, "fields")) {

      fields.put(text(field, "name"), Keyed.parse(Sharing.Use.class, text(field, "use")));
    }
    return new ProjectClass(
        text(type, "class"),
        required(type, "synchronizes").getAsBoolean(),
        required(type, "shared").getAsBoolean(),
        fields,
        optionalStrings(type, "tests"),
        Objects.requireNonNullElse(optional(type, "location"), ""),
        optionalStrings(type, "sharedState"));
  }
}
