package dev.redflag.deep;

import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.text.Plural;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What has become of each test of one step. Every count is of test methods, so the counts add up.
 */
final class StepLedger {
  private static final Reason NO_DETAIL = Reason.of("");

  private final DeepStep step;
  private final Set<String> planned = new TreeSet<>();
  private final Set<String> finished = new HashSet<>();
  private final Map<String, Miss> missed = new TreeMap<>();

  private final Map<String, Reason> details = new HashMap<>();

  /** Why no test may have finished, if a fault of this step has cost one; else empty. */
  private String firstFault = "";

  /** The tests that have finished only under the cheaper options of an earlier step. */
  private final Set<String> followers = new TreeSet<>();

  /** What the JVMs of this step have said about themselves. */
  private final List<Run> notices = new ArrayList<>();

  private boolean isOfDeep = true;
  private boolean hasChecked;

  private String cause = "";
  private @Nullable TestSuite failedSuite;

  /** The time that the step's JVMs have taken. */
  long usedMillis;

  StepLedger(DeepStep step) {
    this.step = step;
  }

  static Notice broken(DeepStep step, String cause) {
    return new Notice(Notice.Kind.INCOMPLETE, "the step " + step.noun + " broke: " + cause);
  }

  void plan(List<ClassTask> tasks) {
    tasks.forEach(task -> planned.addAll(task.waiting));
  }

  void add(Repetition repetition, RepetitionResult result) {
    boolean hasOwnJvm = repetition.step == step;
    isOfDeep = repetition.origin.isDeep;
    notices.add(new Run(result.run().tool(), List.of(), Coverage.NONE, result.run().notices()));
    finished.addAll(result.finished());
    missed.putAll(result.leftOut());
    if (step == DeepStep.SHARING) { // A test does not expect its twin to change its objects.
      result.leftOut().keySet().stream().filter(result::hasCovered).forEach(finished::add);
    }
    missed.keySet().removeAll(finished);
    if (hasOwnJvm || repetition.checksAll()) {
      followers.removeAll(result.finished());
    } else {
      followers.addAll(result.finished());
    }
    hasChecked |= result.hasChecked();
    details.putAll(result.details());
    if (hasOwnJvm && firstFault.isEmpty()) {
      firstFault =
          result.leftOut().entrySet().stream()
              .map(test -> faultOf(result, test.getKey(), test.getValue()))
              .filter(fault -> !fault.isEmpty())
              .findFirst()
              .orElse("");
    }
    if (hasOwnJvm
        && !result.hasChecked()
        && result.leftOut().values().stream()
            .anyMatch(miss -> miss != Miss.HUNG && miss != Miss.REFUSED)
        && !repetition.origin.flaky.containsAll(result.leftOut().keySet())
        && cause.isEmpty()) {
      cause = result.cause();
      failedSuite = repetition.origin.suite;
    }
  }

  /** Returns the sentences on a fault of this step that has cost a test, or an empty string. */
  private String faultOf(RepetitionResult result, String test, Miss miss) {
    Reason detail = result.details().getOrDefault(test, NO_DETAIL);
    if (miss == Miss.HUNG && !result.hasStoppedAfterPass()) {
      return "Redflag stopped "
          + result.describe(test)
          + ", which took far longer than in the ordinary run. "
          + miss.advice;
    } else if (miss == Miss.NOT_EXPLORED
        && (detail.cause() == Reason.Cause.WORKER_DIED || lacksMemory(detail))) {
      return test + " lost its worker: " + detail + ". " + adviceFor(miss, detail);
    }
    return result.run().notices().stream()
        .filter(notice -> notice.kind() == Notice.Kind.UNSUPPORTED && miss != Miss.REFUSED)
        .map(
            notice ->
                notice.text()
                    + " Use a supported version, or set the option "
                    + step.option.key()
                    + " to false.")
        .findFirst()
        .orElse("");
  }

  /** Leaves out a waiting test, because of what it did in another step. */
  void drop(String test, Miss miss) {
    if (planned.contains(test) && !finished.contains(test)) {
      missed.putIfAbsent(test, miss);
    }
  }

  Set<String> finished() {
    return Set.copyOf(finished);
  }

  boolean hasLeftOut(String test) {
    return missed.containsKey(test);
  }

  /** Returns true if the guard has left the step a test. */
  boolean hasUnrefusedTest() {
    return planned.stream().anyMatch(test -> missed.get(test) != Miss.REFUSED);
  }

  int countPlanned() {
    return planned.size();
  }

  int countDone() {
    return finished.size() + missed.size();
  }

  /** Counts the tests that have had their turn, with those of a JVM that is still running. */
  long countDoneWith(Set<String> running) {
    return countDone()
        + running.stream()
            .filter(test -> !finished.contains(test) && !missed.containsKey(test))
            .count();
  }

  boolean hasChecked() {
    return hasChecked;
  }

  /** Returns the notices on which all JVMs of this step agree, or null if none has run. */
  @Nullable List<Notice> commonNotices() {
    return notices.isEmpty() ? null : Run.merge(notices, notices.get(0).tool()).notices();
  }

  /**
   * Returns the notice of a step that a fault has left without a test. A guessed sharing may do
   * that.
   */
  @Nullable Notice fault() {
    TestSuite suite = failedSuite;
    if (step == DeepStep.SHARING) {
      return null;
    } else if (finished.isEmpty() && !firstFault.isEmpty()) {
      return broken(step, "no test finished. " + firstFault);
    } else if (hasChecked || suite == null || countDone() < planned.size()) {
      return null;
    }
    String advice =
        "They may be flaky, or may not tolerate a second run. "
            + suite.adviceForServers()
            + " Otherwise name them in not-repeated, or set the option "
            + step.option.key()
            + " to false.";
    return broken(
        step,
        "its tests passed in the ordinary run, but none passed again"
            + (cause.isEmpty() ? "" : " (" + cause + ")")
            + ". "
            + advice
            + " Their output is in "
            + suite.output()
            + ".");
  }

  /** Returns the sentence that counts the tests, or null if the step had none. */
  @Nullable String summary() {
    return planned.isEmpty()
        ? null
        : step.noun
            + (step == DeepStep.SHARING ? " ran " : " finished ")
            + finished.size()
            + " of "
            + Plural.of(planned.size(), "test")
            + ".";
  }

  boolean hasStoppedTest() {
    return missed.containsValue(Miss.HUNG);
  }

  /**
   * Returns one gap for each reason why tests were not finished, with their names.
   *
   * @param advice the sentence for the tests that did not fit into the time; null unless that is
   *     over
   * @param hasRehearsedAll whether rehearsals have reached every writing method
   */
  List<Gap> omissions(
      Function<Set<String>, String> names, @Nullable String advice, boolean hasRehearsedAll) {
    record Omission(Miss miss, Reason detail) {}
    Map<Omission, Set<String>> byReason = new LinkedHashMap<>();
    missed.forEach(
        (test, miss) ->
            byReason
                .computeIfAbsent(
                    new Omission(
                        miss, miss.hasThrown() ? NO_DETAIL : details.getOrDefault(test, NO_DETAIL)),
                    key -> new TreeSet<>())
                .add(test));
    // The advice on consent names the refused tests.
    byReason
        .keySet()
        .removeIf(
            reason -> reason.miss == Miss.REFUSED || (!isOfDeep && reason.miss.isInSummary()));
    List<Gap> gaps = new ArrayList<>();
    byReason.forEach(
        (reason, tests) ->
            gaps.add(
                new Gap(
                    costOf(reason.miss, reason.detail, tests.size()),
                    "%s left out %s, because %s%s: %s. %s%s"
                        .formatted(
                            step.noun,
                            Plural.of(tests.size(), "test"),
                            reason.miss.reasonFor(tests.size()),
                            describe(reason.miss, reason.detail),
                            names.apply(tests),
                            reason.miss.hasThrown() ? firstEndOf(tests) : "",
                            adviceFor(reason.miss, reason.detail)))));
    if (!followers.isEmpty()) {
      gaps.add(
          new Gap(
              followers.size(),
              "%s did not check dependencies, deadlocks and check-then-act in %s, which used the JVM of the rehearsals to save time: %s. Try a larger total."
                  .formatted(
                      step.noun, Plural.of(followers.size(), "test"), names.apply(followers))));
    }
    Set<String> waiting = new TreeSet<>(planned);
    waiting.removeIf(test -> finished.contains(test) || missed.containsKey(test));
    if (!waiting.isEmpty() && hasRehearsedAll && step == DeepStep.REHEARSALS) {
      gaps.add(
          new Gap(
              0,
              "rehearsals had no time for %s, which would call the same writing methods again: %s."
                  .formatted(Plural.of(waiting.size(), "further test"), names.apply(waiting))));
    } else if (!waiting.isEmpty()) {
      gaps.add(
          new Gap(
              waiting.size(),
              "%s did not reach %d of %s%s: %s.%s"
                  .formatted(
                      step.noun,
                      waiting.size(),
                      Plural.of(planned.size(), "test"),
                      advice == null ? "" : " in the time of the option total",
                      names.apply(waiting),
                      advice == null ? "" : " " + advice)));
    }
    return gaps;
  }

  /** A reason quotes the exception of a test, or the last output of a worker. */
  private static boolean lacksMemory(Reason detail) {
    return detail.text().contains(OutOfMemoryError.class.getSimpleName());
  }

  private static String adviceFor(Miss miss, Reason detail) {
    if (miss != Miss.NOT_EXPLORED || detail.equals(NO_DETAIL) || detail.needsMoreTime()) {
      return miss.advice;
    }
    return lacksMemory(detail)
        ? "Give the tests a larger -Xmx."
        : "More time would not change that.";
  }

  private long costOf(Miss miss, Reason detail, int tests) {
    if (miss == Miss.HUNG && !detail.equals(NO_DETAIL)) {
      return Gap.UNCOUNTED; // A test that hangs may do so in the user's next build too.
    }
    // The first pass of twins names most of the same tests.
    return (step == DeepStep.SHARING && miss.isOfTwins()) ? 0 : tests;
  }

  /** Returns a sentence with the exception of the first test, if that is known. */
  private String firstEndOf(Set<String> tests) {
    Reason end = details.get(tests.iterator().next());
    return end == null
        ? ""
        : (tests.size() == 1 ? "It" : "The first") + " ended with \"" + end + "\". ";
  }

  private static String describe(Miss miss, Reason detail) {
    if (detail.equals(NO_DETAIL)) {
      return "";
    }
    return miss == Miss.HUNG ? " at " + detail : " (" + detail + ')';
  }
}
