package dev.redflag.report.sarif;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.scan.Candidate;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.ScanText;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** One candidate of the scan as a SARIF result, with the level "note". */
@NullMarked
final class SarifCandidate {
  private static final String RULE = "redflag/candidate";

  private SarifCandidate() {}

  /** A proved candidate is left out, because its finding has a result. */
  static List<Candidate> listed(Run run) {
    return run.openCandidates().stream().filter(candidate -> candidate.provedBy() == null).toList();
  }

  static JsonObject rule() {
    return SarifResult.rule(
        RULE,
        "Candidate of the scan",
        "Two threads may use this variable without a common lock.",
        "Prove it with a test, fix it, or suppress it.");
  }

  static JsonObject of(Candidate candidate, SourceRoots sources) {
    JsonObject result = new JsonObject();
    result.addProperty("ruleId", RULE);
    result.addProperty("level", "note");
    JsonObject message =
        SarifResult.message(
            "Candidate %s: %s. Fix: %s. %s"
                .formatted(
                    ScanText.title(candidate),
                    candidate.reason(),
                    candidate.fix(),
                    ScanText.status(candidate)));
    message.addProperty(
        "text", message.get("text").getAsString() + " It conflicts with [this write](1).");
    result.add("message", message);
    JsonObject fingerprints = new JsonObject();
    fingerprints.addProperty("redflagCandidate/v1", candidate.id());
    result.add("partialFingerprints", fingerprints);
    result.add("locations", location(candidate.other(), sources));
    JsonArray related = location(candidate.write(), sources);
    related.get(0).getAsJsonObject().addProperty("id", 1); // GitHub shows only linked locations.
    result.add("relatedLocations", related);
    JsonArray flows = new JsonArray();
    candidate.accesses().forEach(access -> flows.add(flowOf(access, sources)));
    JsonObject codeFlow = new JsonObject();
    codeFlow.add("threadFlows", flows);
    result.add("codeFlows", SarifResult.array(codeFlow));
    return result;
  }

  /** A flow runs from the outermost call to the access. */
  private static JsonObject flowOf(Candidate.Use access, SourceRoots sources) {
    JsonArray steps = new JsonArray();
    for (int i = access.stack().size() - 1; i >= 0; i--) {
      String frame = access.stack().get(i);
      JsonObject step = new JsonObject();
      step.add(
          "location",
          SarifResult.location(frame, i == 0 ? ScanText.describe(access) : frame, sources));
      steps.add(step);
    }
    JsonObject flow = new JsonObject();
    flow.add("message", SarifResult.message(ScanText.describe(access)));
    flow.add("locations", steps);
    return flow;
  }

  private static JsonArray location(Candidate.Use access, SourceRoots sources) {
    return SarifResult.array(
        SarifResult.location(access.stack().get(0), ScanText.describe(access), sources));
  }
}
