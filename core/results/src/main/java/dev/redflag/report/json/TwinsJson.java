package dev.redflag.report.json;

import static dev.redflag.report.json.JsonMembers.remarks;
import static dev.redflag.report.json.JsonMembers.required;
import static dev.redflag.report.json.JsonMembers.writeRemarks;

import com.google.gson.JsonObject;
import com.google.gson.stream.JsonWriter;
import dev.redflag.analysis.run.Twinning;
import java.io.IOException;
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
    writeRemarks(out, "unfinishedTests", twins.unfinished());
    JsonMembers.writeAll(out, "failedAssertions", twins.failedAssertions());
    writeRemarks(out, "notTwinned", twins.notTwinned());
    writeRemarks(out, "droppedRaces", twins.dropped());
    out.name("onlyStatic").value(twins.onlyStatic());
    JsonMembers.writeAll(out, "unshared", twins.unshared());
    out.endObject();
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
        remarks(twins, "unfinishedTests"),
        JsonMembers.optionalStrings(twins, "failedAssertions"),
        remarks(twins, "notTwinned"),
        remarks(twins, "droppedRaces"),
        JsonMembers.isSet(twins, "onlyStatic"),
        JsonMembers.optionalStrings(twins, "unshared"));
  }
}
