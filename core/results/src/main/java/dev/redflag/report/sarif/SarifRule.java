package dev.redflag.report.sarif;

import dev.redflag.analysis.finding.Result;
import org.jspecify.annotations.NullMarked;

/** The rule of a family of results that has no race patterns. */
@NullMarked
record SarifRule(String id, String fingerprint, String title, String description, String help) {
  static SarifRule of(Result.Family family) {
    return switch (family) {
      case FAILURE ->
          new SarifRule(
              "redflag/failed-schedule",
              "redflagFailure/v1",
              "Failed schedule",
              "A program or test fails under one interleaving of its threads.",
              "Replay the schedule, and fix the order that it shows.");
      case ROWS ->
          new SarifRule(
              "redflag/rows",
              "redflagRows/v1",
              "Race on database rows",
              "Two overlapping calls of a method leave other data than two calls in turn.",
              "Add a constraint, a version column, a row lock or a conditional update.");
      case CANDIDATE ->
          new SarifRule(
              "redflag/candidate",
              "redflagCandidate/v1",
              "Candidate of the scan",
              "Two threads may use this variable without a common lock.",
              "Prove it with a test, fix it, or suppress it.");
      case FINDING -> throw new IllegalArgumentException("each pattern has its own rule");
    };
  }
}
