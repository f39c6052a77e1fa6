package dev.redflag.report.sarif;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.FailureText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** One failed schedule as a SARIF result, with one flow per thread. */
@NullMarked
final class SarifFailure {
  private static final String RULE = "redflag/failed-schedule";

  private SarifFailure() {}

  /** Returns the rule, which follows those of the race patterns. */
  static JsonObject rule() {
    return SarifResult.rule(
        RULE,
        "Failed schedule",
        "A program or test fails under one interleaving of its threads.",
        "Replay the schedule, and fix the order that it shows.");
  }

  static JsonObject of(Failure failure, SourceRoots sources) {
    JsonObject result = new JsonObject();
    result.addProperty("ruleId", RULE);
    result.addProperty("ruleIndex", RaceClass.values().length);
    result.addProperty("level", "error");
    String test = failure.test() == null ? "" : " of " + FailureText.testOf(failure);
    String text = "Under one schedule" + test + ", " + failure.message() + ". ";
    result.add("message", SarifResult.message(text + FailureText.replay(failure)));
    JsonObject fingerprints = new JsonObject();
    fingerprints.addProperty("redflagFailure/v1", failure.id());
    result.add("partialFingerprints", fingerprints);
    result.add(
        "locations",
        SarifResult.array(SarifResult.location(failure.location(), failure.message(), sources)));
    addFlows(result, failure.steps(), sources);
    return result;
  }

  /** Adds one flow per thread to a result. */
  static void addFlows(JsonObject result, List<Failure.Step> steps, SourceRoots sources) {
    JsonArray flows = flows(steps, sources);
    if (!flows.isEmpty()) {
      JsonObject codeFlow = new JsonObject();
      codeFlow.add("threadFlows", flows);
      result.add("codeFlows", SarifResult.array(codeFlow));
    }
  }

  private static JsonArray flows(List<Failure.Step> steps, SourceRoots sources) {
    Map<String, JsonArray> byThread = new LinkedHashMap<>();
    for (Failure.Step step : steps) {
      if (!step.location().isEmpty()) {
        JsonObject located = new JsonObject();
        located.add("location", SarifResult.location(step.location(), step.action(), sources));
        located.addProperty("executionOrder", step.number());
        byThread.computeIfAbsent(step.thread(), thread -> new JsonArray()).add(located);
      }
    }
    JsonArray flows = new JsonArray();
    byThread.forEach(
        (thread, locations) -> {
          JsonObject flow = new JsonObject();
          flow.addProperty("id", thread);
          flow.add("locations", locations);
          flows.add(flow);
        });
    return flows;
  }
}
