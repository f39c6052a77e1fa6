package dev.redflag.report.sarif;

import com.google.gson.JsonObject;
import dev.redflag.analysis.rows.RowRace;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.RowText;
import org.jspecify.annotations.NullMarked;

/** One race on database rows as a SARIF result, with one flow per call. */
@NullMarked
final class SarifRowRace {
  private static final String RULE = "redflag/rows";

  private SarifRowRace() {}

  static JsonObject rule() {
    return SarifResult.rule(
        RULE,
        "Race on database rows",
        "Two overlapping calls of a method leave other data than two calls in turn.",
        "Add a constraint, a version column, a row lock or a conditional update.");
  }

  static JsonObject of(RowRace race, SourceRoots sources) {
    JsonObject result = new JsonObject();
    result.addProperty("ruleId", RULE);
    result.addProperty("level", race.isProved() ? "error" : "warning");
    String text = String.join(" ", RowText.explanation(race));
    result.add("message", SarifResult.message("Race in " + RowText.title(race) + ". " + text));
    JsonObject fingerprints = new JsonObject();
    fingerprints.addProperty("redflagRows/v1", race.id());
    result.add("partialFingerprints", fingerprints);
    RowRace.Step first = race.steps().get(0);
    result.add(
        "locations",
        SarifResult.array(SarifResult.location(first.location(), first.sql(), sources)));
    SarifFailure.addFlows(result, RowText.stepsOf(race), sources);
    return result;
  }
}
