package dev.redflag.report.json;

import static dev.redflag.report.json.JsonMembers.required;

import com.google.gson.JsonObject;
import com.google.gson.stream.JsonWriter;
import dev.redflag.analysis.run.Twinning;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes and reads the key {@code twins}. */
@NullMarked
final class TwinsJson {
  private TwinsJson() {}

  static void write(JsonWriter out, @Nullable Twinning twins) throws IOException {
    if (twins == null) {
      return;
    }
    out.name("twins").beginObject().name("all").value(twins.all());
    out.name("tests").value(twins.tests()).name("twinned").value(twins.twinned());
    out.name("unfinished").value(twins.unfinished().size());
    out.name("dropped").value(twins.dropped().size());
    writeEntries(out.name("unfinishedTests"), twins.unfinished());
    JsonReport.strings(out.name("failedAssertions"), twins.failedAssertions());
    writeEntries(out.name("notTwinned"), twins.notTwinned());
    writeEntries(out.name("droppedRaces"), twins.dropped());
    out.name("onlyStatic").value(twins.onlyStatic());
    JsonReport.strings(out.name("unshared"), twins.unshared());
    out.endObject();
  }

  private static void writeEntries(JsonWriter out, List<Twinning.Entry> entries)
      throws IOException {
    out.beginArray();
    for (Twinning.Entry entry : entries) {
      out.beginObject()
          .name("name")
          .value(entry.name())
          .name("reason")
          .value(entry.reason())
          .endObject();
    }
    out.endArray();
  }

  static @Nullable Twinning read(JsonObject root) {
    if (!root.has("twins")) {
      return null;
    }
    JsonObject twins = root.get("twins").getAsJsonObject();
    return new Twinning(
        JsonMembers.isSet(twins, "all"),
        required(twins, "tests").getAsLong(),
        required(twins, "twinned").getAsLong(),
        entries(twins, "unfinishedTests"),
        JsonInput.strings(twins, "failedAssertions"),
        entries(twins, "notTwinned"),
        entries(twins, "droppedRaces"),
        JsonMembers.isSet(twins, "onlyStatic"),
        JsonInput.strings(twins, "unshared"));
  }

  private static List<Twinning.Entry> entries(JsonObject twins, String key) {
    return JsonMembers.objects(twins, key).stream()
        .map(
            o ->
                new Twinning.Entry(
                    required(o, "name").getAsString(), required(o, "reason").getAsString()))
        .toList();
  }
}
