package dev.redflag.report.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the members of a JSON object. A missing key causes an IllegalArgumentException. */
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
}
