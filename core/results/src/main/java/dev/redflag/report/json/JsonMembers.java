package dev.redflag.report.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.stream.JsonWriter;
import dev.redflag.analysis.finding.Remark;
import dev.redflag.text.Keyed;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the members of a JSON object. Reading a missing key causes an
 * IllegalArgumentException.
 */
@NullMarked
final class JsonMembers {
  private JsonMembers() {}

  static boolean isSet(JsonObject o, String key) {
    return o.has(key) && o.get(key).getAsBoolean();
  }

  static List<String> optionalStrings(JsonObject o, String key) {
    return o.has(key) ? strings(o, key) : List.of();
  }

  static JsonElement required(JsonObject o, String key) {
    if (!o.has(key)) {
      throw new IllegalArgumentException("the key " + key + " is missing");
    }
    return o.get(key);
  }

  static @Nullable String optional(JsonObject o, String key) {
    return (o.has(key) && !o.get(key).isJsonNull()) ? o.get(key).getAsString() : null;
  }

  static List<JsonObject> objects(JsonObject o, String key) {
    return required(o, key).getAsJsonArray().asList().stream()
        .map(JsonElement::getAsJsonObject)
        .toList();
  }

  static List<String> strings(JsonObject o, String key) {
    return required(o, key).getAsJsonArray().asList().stream()
        .map(JsonElement::getAsString)
        .toList();
  }

  static String text(JsonObject o, String key) {
    return required(o, key).getAsString();
  }

  /** Returns a text whose key may be missing, but whose value must not be null. */
  static @Nullable String textIfPresent(JsonObject o, String key) {
    return o.has(key) ? text(o, key) : null;
  }

  static List<Remark> remarks(JsonObject o, String key) {
    return objects(o, key).stream()
        .map(
            e ->
                new Remark(
                    text(e, "name"),
                    text(e, "reason"),
                    e.has("cause")
                        ? Keyed.parse(Remark.Cause.class, text(e, "cause"))
                        : Remark.Cause.OTHER))
        .toList();
  }

  static void writeIfPresent(JsonWriter out, String key, @Nullable String value)
      throws IOException {
    if (value != null) {
      out.name(key).value(value);
    }
  }

  static void writeIfAny(JsonWriter out, String key, List<String> values) throws IOException {
    if (!values.isEmpty()) {
      writeAll(out, key, values);
    }
  }

  static void writeAll(JsonWriter out, String key, List<String> values) throws IOException {
    out.name(key).beginArray();
    for (String value : values) {
      out.value(value);
    }
    out.endArray();
  }

  static void writeRemarks(JsonWriter out, String key, List<Remark> remarks) throws IOException {
    out.name(key).beginArray();
    for (Remark remark : remarks) {
      out.beginObject().name("name").value(remark.name());
      out.name("reason").value(remark.reason());
      if (remark.cause() != Remark.Cause.OTHER) {
        out.name("cause").value(remark.cause().key());
      }
      out.endObject();
    }
    out.endArray();
  }
}
