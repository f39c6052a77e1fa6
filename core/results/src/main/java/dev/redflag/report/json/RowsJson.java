package dev.redflag.report.json;

import static dev.redflag.report.json.JsonMembers.objects;
import static dev.redflag.report.json.JsonMembers.optional;
import static dev.redflag.report.json.JsonMembers.required;
import static dev.redflag.report.json.JsonMembers.strings;
import static dev.redflag.report.json.JsonMembers.text;
import static dev.redflag.report.json.JsonMembers.writeAll;

import com.google.gson.JsonObject;
import com.google.gson.stream.JsonWriter;
import dev.redflag.analysis.finding.RowPattern;
import dev.redflag.analysis.finding.RowRace;
import dev.redflag.analysis.rows.Rehearsals;
import dev.redflag.text.Keyed;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes and reads the keys {@code rows} and {@code rehearsals}. */
@NullMarked
public final class RowsJson {
  private RowsJson() {}

  public static void write(JsonWriter out, @Nullable Rehearsals rehearsals) throws IOException {
    if (rehearsals == null) {
      return;
    }
    out.name("rows").beginArray();
    for (RowRace race : rehearsals.races()) {
      writeRace(out, race);
    }
    out.endArray().name("rehearsals").beginObject();
    writeAll(out, "methods", rehearsals.methods());
    JsonMembers.writeRemarks(out, "notRehearsed", rehearsals.notRehearsed());
    JsonMembers.writeRemarks(out, "unfinishedTests", rehearsals.unfinished());
    out.endObject();
  }

  private static void writeRace(JsonWriter out, RowRace race) throws IOException {
    out.beginObject().name("id").value(race.id());
    out.name("method").value(race.method()).name("table").value(race.table());
    out.name("confidence").value(race.isProved() ? "proved" : "suspected");
    out.name("doubt").value(race.doubt());
    out.name("suppressed").value(race.suppressed()).name("suppression").value(race.suppression());
    out.name("class").value(race.pattern().key()).name("test").value(race.test());
    out.name("difference").value(race.difference()).name("fix").value(race.fix());
    writeAll(out, "otherTables", race.cause().otherTables());
    out.name("idTable").value(race.cause().idTable()).name("unread").value(race.cause().isUnread());
    writeAll(out, "notes", race.notes());
    out.name("steps").beginArray();
    for (RowRace.Step step : race.steps()) {
      out.beginObject().name("call").value(step.call()).name("sql").value(step.sql());
      out.name("location").value(step.location()).endObject();
    }
    out.endArray().endObject();
  }

  public static @Nullable Rehearsals read(JsonObject root) {
    if (!root.has("rehearsals")) {
      return null;
    }
    JsonObject rehearsals = root.get("rehearsals").getAsJsonObject();
    return new Rehearsals(
        strings(rehearsals, "methods"),
        objects(root, "rows").stream().map(RowsJson::race).toList(),
        JsonMembers.remarks(rehearsals, "notRehearsed"),
        JsonMembers.remarks(rehearsals, "unfinishedTests"));
  }

  private static RowRace race(JsonObject o) {
    return new RowRace(
        text(o, "method"),
        text(o, "table"),
        Keyed.parse(RowPattern.class, text(o, "class")),
        text(o, "test"),
        text(o, "difference"),
        objects(o, "steps").stream()
            .map(
                step ->
                    new RowRace.Step(
                        required(step, "call").getAsInt(),
                        text(step, "sql"),
                        text(step, "location")))
            .toList(),
        strings(o, "notes"),
        new RowRace.Cause(
            JsonMembers.optionalStrings(o, "otherTables"),
            text(o, o.has("idTable") ? "idTable" : "table"),
            JsonMembers.isSet(o, "unread"),
            text(o, "fix")),
        optional(o, "doubt"),
        optional(o, "suppression"));
  }
}
