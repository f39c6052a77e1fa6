package dev.redflag.report.json;

import static dev.redflag.report.json.JsonMembers.isSet;
import static dev.redflag.report.json.JsonMembers.objects;
import static dev.redflag.report.json.JsonMembers.optional;
import static dev.redflag.report.json.JsonMembers.optionalStrings;
import static dev.redflag.report.json.JsonMembers.required;
import static dev.redflag.report.json.JsonMembers.strings;
import static dev.redflag.report.json.JsonMembers.text;
import static dev.redflag.report.json.JsonMembers.writeAll;
import static dev.redflag.report.json.JsonMembers.writeIfPresent;

import com.google.gson.JsonObject;
import com.google.gson.stream.JsonWriter;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.file.OldSentences;
import dev.redflag.text.Keyed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes and reads the keys {@code exploration}, {@code failures} and {@code schedule}. */
@NullMarked
public final class ExplorationJson {
  private ExplorationJson() {}

  static @Nullable String scheduleOf(Finding finding, Run run) {
    return run.exploration() == null ? null : run.exploration().raceSchedules().get(finding.id());
  }

  /** Writes the parts of a JSON report that hold the results of exploration. */
  public static void writeWithSchedules(JsonWriter out, Run run) throws IOException {
    out.name("findings").beginArray();
    for (Finding finding : run.findings()) {
      out.beginObject().name("id").value(finding.id());
      out.name("schedule").value(scheduleOf(finding, run)).endObject();
    }
    write(out.endArray(), run.exploration());
  }

  static void write(JsonWriter out, @Nullable Exploration exploration) throws IOException {
    if (exploration == null) {
      return;
    }
    out.name("failures").beginArray();
    for (Failure failure : exploration.failures()) {
      write(out, failure);
    }
    out.endArray().name("exploration").beginObject();
    out.name("schedules").value(exploration.schedules());
    out.name("distinct").value(exploration.distinct());
    out.name("uncontrolled").value(exploration.uncontrolled());
    out.name("seed").value(exploration.seed()).name("tests").beginArray();
    for (ExploredTest test : exploration.tests()) {
      out.beginObject().name("test").value(test.test()).name("schedules").value(test.schedules());
      out.name("distinct").value(test.distinct()).name("uncontrolled").value(test.uncontrolled());
      out.name("millis").value(test.millis()).name("stopped").value(test.stopped().key());
      Reason reason = test.reason();
      out.name("reason").value(reason == null ? null : reason.text());
      writeIfPresent(out, "cause", reason == null ? null : reason.cause().key());
      out.name("outside").value(test.outside());
      writeIfPresent(out, "displayName", test.displayName());
      out.endObject();
    }
    out.endArray().endObject();
  }

  private static void write(JsonWriter out, Failure failure) throws IOException {
    out.beginObject().name("id").value(failure.id());
    out.name("kind").value(failure.kind().key());
    out.name("test").value(failure.test());
    writeIfPresent(out, "displayName", failure.names().displayName());
    writeIfPresent(out, "program", failure.names().program());
    writeIfPresent(out, "sharedId", failure.names().sharedId());
    out.name("message").value(failure.message());
    out.name("location").value(failure.location());
    writeAll(out, "details", failure.details());
    out.name("schedule").value(failure.schedule());
    out.name("replayable").value(failure.replayable());
    out.name("suppressed").value(failure.suppressed());
    writeIfPresent(out, "suppression", failure.suppression());
    out.name("suspected").value(failure.suspected());
    writeAll(out, "needs", failure.needs());
    Failure.Margin margin = failure.margin();
    if (margin != null) {
      out.name("stallMillis").value(margin.millis()).name("stalledThread").value(margin.thread());
      out.name("stalledAt").value(margin.location());
    }
    writeAll(out, "notes", failure.notes());
    writeIfPresent(out, "fix", failure.fix());
    out.name("steps").beginArray();
    for (Result.Step step : failure.steps()) {
      out.beginObject().name("number").value(step.number()).name("thread").value(step.thread());
      out.name("action").value(step.action()).name("location").value(step.location());
      out.name("critical").value(step.critical()).name("librarySteps").value(step.librarySteps());
      writeAll(out, "libraryLines", step.libraryLines());
      writeIfPresent(out, "value", step.value());
      JsonMembers.writeIfAny(out, "omitted", step.omitted());
      out.endObject();
    }
    writeAll(out.endArray(), "output", failure.output());
    out.endObject();
  }

  public static @Nullable Exploration read(JsonObject root) {
    if (!root.has("exploration")) {
      return null;
    }
    Map<String, String> schedules = new HashMap<>();
    for (JsonObject finding : objects(root, "findings")) {
      String schedule = optional(finding, "schedule");
      if (schedule != null) {
        schedules.put(text(finding, "id"), schedule);
      }
    }
    JsonObject counts = required(root, "exploration").getAsJsonObject();
    List<ExploredTest> tests =
        counts.has("tests")
            ? objects(counts, "tests").stream().map(ExplorationJson::test).toList()
            : List.of();
    // Older reports name the program only in the entry of its exploration.
    String program = (tests.size() == 1 && tests.get(0).isProgram()) ? tests.get(0).test() : null;
    return new Exploration(
        required(counts, "schedules").getAsLong(),
        required(counts, "distinct").getAsLong(),
        required(counts, "uncontrolled").getAsLong(),
        required(counts, "seed").getAsLong(),
        objects(root, "failures").stream().map(o -> failure(o, program)).toList(),
        schedules,
        tests);
  }

  private static ExploredTest test(JsonObject o) {

    return new ExploredTest(
        text(o, "test"),
        required(o, "schedules").getAsLong(),
        required(o, "distinct").getAsLong(),
        required(o, "uncontrolled").getAsLong(),
        required(o, "millis").getAsLong(),
        Keyed.parse(ExploredTest.Stopped.class, text(o, "stopped")),
        reason(o),
        optional(o, "outside"),
        optional(o, "displayName"));
  }

  private static @Nullable Reason reason(JsonObject o) {
    String text = optional(o, "reason");
    return text == null
        ? null
        : new Reason(
            o.has("cause")
                ? Keyed.parse(Reason.Cause.class, text(o, "cause"))
                : OldSentences.causeOf(text),
            text);
  }

  private static Failure failure(JsonObject o, @Nullable String onlyProgram) {
    List<Result.Step> steps = new ArrayList<>();
    for (JsonObject step : objects(o, "steps")) {
      steps.add(
          new Result.Step(
              required(step, "number").getAsInt(),
              text(step, "thread"),
              text(step, "action"),
              text(step, "location"),
              isSet(step, "critical"),
              step.has("librarySteps") ? step.get("librarySteps").getAsInt() : 0,
              optionalStrings(step, "libraryLines"),
              optional(step, "value"),
              optionalStrings(step, "omitted")));
    }
    return new Failure(
        text(o, "id"),
        Keyed.parse(Failure.Kind.class, text(o, "kind")),
        optional(o, "test"),
        text(o, "message"),
        text(o, "location"),
        strings(o, "details"),
        optional(o, "schedule"),
        required(o, "replayable").getAsBoolean(),
        steps,
        strings(o, "output"),
        optional(o, "suppression"),
        optionalStrings(o, "needs"),
        optionalStrings(o, "notes"),
        isSet(o, "suspected"),
        new Failure.Names(
            o.has("program") ? optional(o, "program") : onlyProgram,
            optional(o, "displayName"),
            optional(o, "sharedId")),
        o.has("stallMillis") ? margin(o) : null,
        o.has("fix") ? optional(o, "fix") : OldSentences.fixIn(optionalStrings(o, "notes")));
  }

  private static Failure.Margin margin(JsonObject o) {
    return new Failure.Margin(
        required(o, "stallMillis").getAsLong(),
        Objects.requireNonNullElse(optional(o, "stalledThread"), ""),
        Objects.requireNonNullElse(optional(o, "stalledAt"), ""));
  }
}
