package dev.redflag.agent.mode.explore.story;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.explore.Failure.Need;
import dev.redflag.report.text.FailureText;
import dev.redflag.runtime.mode.explore.model.Operation;
import dev.redflag.runtime.mode.explore.model.Step;
import dev.redflag.runtime.mode.explore.schedule.Outcome;
import dev.redflag.runtime.mode.explore.schedule.Trace;
import dev.redflag.runtime.mode.explore.schedule.Trace.EarlyWakeUp;
import dev.redflag.runtime.mode.explore.strategy.WakeUp;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Turns a failed schedule into the failure that reports show. */
public final class Failures {
  private Failures() {}

  /** Describes a schedule. The failure has no schedule file yet. */
  public static Failure describe(String subject, Outcome outcome, List<String> output) {
    return describe(subject, outcome, output, -1);
  }

  /**
   * Describes a schedule on which experiments were made.
   *
   * @param decisiveStep the index of a step whose switch the failure depends on, or -1
   */
  public static Failure describe(
      String subject, Outcome outcome, List<String> output, int decisiveStep) {
    Diagnosis diagnosis = Diagnosis.of(subject, outcome);
    Map<Need, String> needs = needsOf(outcome);
    String method = ExploredTest.methodOf(subject);
    return new Failure(
        diagnosis.id(),
        diagnosis.kind(),
        subject.contains("#") ? subject : null,
        diagnosis.message(),
        diagnosis.location(),
        diagnosis.details(),
        null,
        false,
        Story.of(outcome, decisiveStep),
        output,
        null,
        needs.keySet().stream().map(Need::key).toList(),
        List.copyOf(needs.values()),
        false,
        new Failure.Names(
            subject.contains("#") ? null : subject,
            null,
            method.equals(subject) ? null : Diagnosis.of(method, outcome).id()));
  }

  /** Returns true if a wait in test code has returned spuriously. */
  public static boolean wakesTestCodeSpuriously(Trace trace) {
    return trace.steps().stream()
        .anyMatch(s -> s.operation() == Operation.SPURIOUS && s.call().test);
  }

  /** Returns one sentence for each kind of need. */
  private static Map<Need, String> needsOf(Outcome outcome) {
    ThreadNames names = new ThreadNames(outcome.threads());
    Map<Need, String> needs = new EnumMap<>(Need.class);
    Map<Step, Long> stalls = new HashMap<>();
    for (EarlyWakeUp early : outcome.trace().earlyWakeUps()) {
      Step woken = outcome.trace().steps().get(early.step());
      Step stalled = early.stalled();
      if (early.kind() == WakeUp.Kind.SPURIOUS) {
        needs.put(
            Need.SPURIOUS_WAKEUP,
            "This needs a spurious wake-up of "
                + woken.call().subject
                + at(woken)
                + ", which Java allows. Wait in a loop that checks the condition.");
      } else if (stalled != null && early.nanos() > 0) {
        long millis =
            Math.max(
                1, TimeUnit.NANOSECONDS.toMillis(stalls.merge(stalled, early.nanos(), Long::sum)));
        needs.put(
            early.polls() ? Need.STALL : Need.EARLY_TIMEOUT,
            "This needs "
                + names.quoted(stalled.thread())
                + " to stall for "
                + millis
                + " ms"
                + at(stalled)
                + ", while "
                + names.quoted(woken.thread())
                + (early.polls() ? " polls." : " sleeps or times out."));
      }
    }
    return needs;
  }

  private static String at(Step step) {
    String location = step.location();
    return location.isEmpty() ? "" : " at " + FailureText.placeOf(location);
  }
}
