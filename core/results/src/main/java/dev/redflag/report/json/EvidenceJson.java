package dev.redflag.report.json;

import static dev.redflag.report.json.JsonMembers.textIfPresent;
import static dev.redflag.report.json.JsonMembers.writeAll;
import static dev.redflag.report.json.JsonMembers.writeIfPresent;

import com.google.gson.JsonObject;
import com.google.gson.stream.JsonWriter;
import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Evidence.Step;
import dev.redflag.report.file.OldSentences;
import dev.redflag.runtime.race.EvidenceRecord.Role;
import dev.redflag.text.Keyed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes and reads the JSON keys of a finding's evidence. */
@NullMarked
final class EvidenceJson {
  private static final List<Role> CALLS = List.of(Role.CHECK, Role.ACT, Role.OTHER);

  private EvidenceJson() {}

  static void write(JsonWriter out, Evidence evidence) throws IOException {
    writeAll(out, "witness", evidence.witness());
    writeIfPresent(out, "fix", evidence.fix());
    writeIfPresent(out, "note", evidence.note());
    writeIfPresent(out, "harm", evidence.harm());
    if (evidence.status() != Evidence.Status.NONE) {
      out.name("status").value(evidence.status().key());
    }
    List<Step> holds = evidence.steps(Role.HOLDS);
    if (!holds.isEmpty()) {
      writeCycle(out, holds, evidence.steps(Role.WANTS));
    }
    for (Step step : evidence.steps()) {
      if (CALLS.contains(step.role())) {
        out.name(step.key()).beginObject();
        out.name("thread").value(step.thread());
        out.name("operation").value(step.subject());
        writeAll(out, "stack", step.stack());
        out.endObject();
      }
    }
  }

  private static void writeCycle(JsonWriter out, List<Step> holds, List<Step> wants)
      throws IOException {
    writeAll(out, "locks", holds.stream().map(Step::subject).toList());
    out.name("threads").beginArray();
    for (int i = 0; i < Math.min(holds.size(), wants.size()); i++) {
      out.beginObject();
      out.name("name").value(holds.get(i).thread());
      out.name("holds").value(holds.get(i).subject());
      out.name("wants").value(wants.get(i).subject());
      writeAll(out, "stack", wants.get(i).stack());
      writeAll(out, "holdsStack", holds.get(i).stack());
      out.endObject();
    }
    out.endArray();
  }

  static @Nullable Evidence read(JsonObject finding) {
    if (!finding.has("witness")) {
      return null;
    }
    List<Step> steps = new ArrayList<>();
    if (finding.has("threads")) {
      for (JsonObject thread : JsonMembers.objects(finding, "threads")) {
        steps.add(step(Role.HOLDS, thread, "name", "holds", "holdsStack"));
        steps.add(step(Role.WANTS, thread, "name", "wants", "stack"));
      }
    }
    for (Role role : CALLS) {
      JsonObject call = finding.getAsJsonObject(role.name().toLowerCase(Locale.ROOT));
      if (call != null) {
        steps.add(step(role, call, "thread", "operation", "stack"));
      }
    }
    return new Evidence(
        JsonMembers.optionalStrings(finding, "witness"),
        steps,
        textIfPresent(finding, "fix"),
        textIfPresent(finding, "note"),
        textIfPresent(finding, "harm"),
        finding.has("status")
            ? Keyed.parse(Evidence.Status.class, JsonMembers.text(finding, "status"))
            : OldSentences.statusOf(textIfPresent(finding, "note")));
  }

  private static Step step(Role role, JsonObject o, String thread, String subject, String stack) {
    return new Step(
        role,
        JsonMembers.text(o, thread),
        JsonMembers.text(o, subject),
        JsonMembers.optionalStrings(o, stack));
  }
}
