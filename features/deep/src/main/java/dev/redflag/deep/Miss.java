package dev.redflag.deep;

import java.util.List;

/** Why a repeated test does not count as checked. The first one that applies is given. */
enum Miss {
  REFUSED("Redflag refused an effect of them", ""),
  HUNG(
      "they took far longer than in the ordinary run, and Redflag stopped them",
      "If that wait is expected, name the tests in not-repeated."),
  NOT_TWINNED("they could not run as twins", "The page on twins says what a test needs."),
  UNFINISHED(
      "they did not finish as twins",
      "Races until then count. Look for a concurrency bug, or give each run of a test its own data."),
  ON_SHARED_MOCK(
      "they failed on a mock that both twins had used",
      "Races until then count. Such a failure is not reported, because sharing the mock can cause it."),
  NEEDS_START("they would start the application again", "Set the option total to include them."),
  NOT_EXPLORED("no schedule of them could run", "Try a larger total."),
  FAILED_AFTER_REHEARSAL(
      "they failed after a rehearsal",
      "Races until then count. If later tests suffer, use not-repeated."),
  FAILED(
      "they failed or skipped themselves when they were repeated",
      "See the output of the repetitions for what they need."),
  NOT_RUN(
      "their framework did not run them again",
      "See the output of the repetitions, and check that their names are the same in each run.");

  private final String reason;
  final String advice;

  Miss(String reason, String advice) {
    this.reason = reason;
    this.advice = advice;
  }

  /** Returns the clause for this number of tests. */
  String reasonFor(int tests) {
    return tests != 1
        ? reason
        : reason
            .replace("they were", "it was")
            .replace("themselves", "itself")
            .replace("their", "its")
            .replaceAll("\\b(they|them)\\b", "it");
  }

  /** Returns true if the test has run its code, and then ended with an exception of its own. */
  boolean hasThrown() {
    return this == UNFINISHED || this == ON_SHARED_MOCK || this == FAILED_AFTER_REHEARSAL;
  }

  boolean isOfTwins() {
    return this == NOT_TWINNED || this == UNFINISHED || this == ON_SHARED_MOCK;
  }

  /** Returns true if the summary of a step alone counts such tests. */
  boolean isInSummary() {
    return isOfTwins() || this == NOT_EXPLORED || this == FAILED_AFTER_REHEARSAL;
  }

  /** Returns the steps that must not, or need not, repeat such a test again. */
  List<DeepStep> barredSteps() {
    return switch (this) {
      case REFUSED, HUNG -> List.of(DeepStep.values());
      case NOT_TWINNED -> List.of(DeepStep.SHARING);
      default -> List.of();
    };
  }
}
