package dev.redflag.deep;

import dev.redflag.analysis.run.Notice;
import dev.redflag.text.Plural;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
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
  private final Step step;
  private final Set<String> planned = new TreeSet<>();
  private final Set<String> finished = new HashSet<>();
  private final Map<String, RepetitionResult.Miss> missed = new TreeMap<>();

  /** The tests that have finished only in a JVM of an earlier step. */
  private final Set<String> followers = new TreeSet<>();

  private boolean hasChecked;
  private long graceMillis;
  private String cause = "";
  private @Nullable TestSuite failedSuite;

  /** The time that the step's JVMs have taken. */
  long usedMillis;

  StepLedger(Step step) {
    this.step = step;
  }

  static Notice broken(Step step, String cause) {
    return new Notice(Notice.Kind.INCOMPLETE, "the step " + step.noun + " broke: " + cause);
  }

  void plan(List<Task> tasks) {
    tasks.forEach(task -> planned.addAll(task.waiting));
  }

  void add(Repetition repetition, RepetitionResult result) {
    boolean hasOwnJvm = repetition.step == step;
    finished.addAll(result.finished());
    missed.putAll(result.leftOut());
    missed.keySet().removeAll(finished);
    if (hasOwnJvm) {
      followers.removeAll(result.finished());
    } else {
      followers.addAll(result.finished());
    }
    hasChecked |= result.hasChecked();
    if (result.leftOut().containsValue(RepetitionResult.Miss.HUNG)) {
      graceMillis = Math.max(graceMillis, repetition.graceMillis);
    }
    if (hasOwnJvm
        && !result.hasChecked()
        && result.leftOut().values().stream().anyMatch(miss -> miss != RepetitionResult.Miss.HUNG)
        && cause.isEmpty()) {
      cause = result.cause();
      failedSuite = repetition.origin.suite;
    }
  }

  /** Leaves out a waiting test, because of what it did in another step. */
  void drop(String test, RepetitionResult.Miss miss) {
    if (planned.contains(test) && !finished.contains(test)) {
      missed.putIfAbsent(test, miss);
    }
  }

  boolean hasLeftOut(String test) {
    return missed.containsKey(test);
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

  /** Returns the notice of a step all of whose tests have failed. A guessed sharing may do that. */
  @Nullable Notice fault() {
    TestSuite suite = failedSuite;
    if (hasChecked || suite == null || step == Step.SHARING) {
      return null;
    }
    String advice =
        missed.containsValue(RepetitionResult.Miss.REFUSED)
            ? "Name a safe host in the option allowed-hosts, or the tests in not-repeated."
            : suite.adviceForServers()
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
            + suite.log()
            + ".");
  }

  /** Returns the sentence that counts the tests, or null if the step had none. */
  @Nullable String summary() {
    return planned.isEmpty()
        ? null
        : step.noun
            + " finished "
            + finished.size()
            + " of "
            + Plural.of(planned.size(), "test")
            + ".";
  }

  /** Returns one sentence for each reason why tests were not finished, with their names. */
  List<String> omissions(Function<Set<String>, String> names, boolean isOutOfTime) {
    List<String> lines = new ArrayList<>();
    Map<RepetitionResult.Miss, Set<String>> byReason = new EnumMap<>(RepetitionResult.Miss.class);
    missed.forEach(
        (test, miss) -> byReason.computeIfAbsent(miss, key -> new TreeSet<>()).add(test));
    byReason.forEach(
        (miss, tests) ->
            lines.add(
                "%s left out %s, because %s%s: %s."
                    .formatted(
                        step.noun,
                        Plural.of(tests.size(), "test"),
                        miss.reason,
                        (miss == RepetitionResult.Miss.HUNG && graceMillis > 0)
                            ? " after " + graceMillis / 1_000 + " s"
                            : "",
                        names.apply(tests))));
    if (!followers.isEmpty()) {
      lines.add(
          "%s did not check dependencies, deadlocks and check-then-act in %s, which used the JVM of the rehearsals to save time: %s."
              .formatted(step.noun, Plural.of(followers.size(), "test"), names.apply(followers)));
    }
    Set<String> waiting = new TreeSet<>(planned);
    waiting.removeIf(test -> finished.contains(test) || missed.containsKey(test));
    if (!waiting.isEmpty()) {
      lines.add(
          "%s did not reach %d of %s%s: %s."
              .formatted(
                  step.noun,
                  waiting.size(),
                  Plural.of(planned.size(), "test"),
                  isOutOfTime ? " in the time of the option total" : "",
                  names.apply(waiting)));
    }
    return lines;
  }
}
