package dev.redflag.explore.story;

import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Failure.Need;
import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.schedule.Trace;
import dev.redflag.explore.runtime.schedule.Trace.EarlyWakeUp;
import dev.redflag.explore.runtime.strategy.WakeUp;
import dev.redflag.report.text.FailureText;
import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.text.TestNames;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Turns a failed schedule into the failure that reports show. */
public final class Failures {
  private static final int MAX_THREADS = 3;

  private Failures() {}

  /** Describes a schedule. The failure has no schedule file yet. */
  public static Failure describe(
      String subject, ClassLoader loader, Outcome outcome, List<String> output) {
    return describe(subject, loader, outcome, output, Story.fewPreemptions(outcome.trace()));
  }

  /**
   * Describes a schedule on which experiments were made.
   *
   * @param loader has the class files of the subject
   * @param decisiveSteps the indices of the steps whose switches the failure depends on
   */
  public static Failure describe(
      String subject,
      ClassLoader loader,
      Outcome outcome,
      List<String> output,
      List<Integer> decisiveSteps) {
    Ending.Hang hang = Diagnosis.hangBehind(outcome);
    HangLocks locks = HangLocks.of(hang, loader);
    Diagnosis diagnosis = Diagnosis.of(subject, outcome, locks);
    Trace trace = outcome.trace();
    ThreadNames names = new ThreadNames(outcome.threads());
    Lateness late = isJoinDeadlock(outcome) ? null : Lateness.of(trace);
    List<String> notes = new ArrayList<>(late == null ? List.of() : late.explain(trace, names));
    trace.steps().stream()
        .filter(step -> step.operation() == Operation.SPURIOUS)
        .reduce((first, second) -> second)
        .ifPresent(
            woken ->
                notes.add(
                    "This needs a spurious wake-up of "
                        + woken.call().subject
                        + FailureText.at(woken.location())
                        + ", which Java allows. Wait in a loop that checks the condition."));
    notes.addAll(StaleText.notesOf(trace.staleReads()));
    List<Interruption> interruptions = Interruption.allOf(trace, decisiveSteps);
    // A schedule that needs more than an order of threads has the fix for that need.
    String fix = notes.isEmpty() ? new Fixes(outcome, names, locks).fixOf(interruptions) : null;
    notes.addAll(LibrarySteps.linesOf(interruptions, hang, names));
    if (fix != null) {
      notes.add(Failure.FIX + fix + ".");
    }
    String method = TestNames.methodOf(subject);
    return new Failure(
        diagnosis.id(),
        diagnosis.kind(),
        subject.contains("#") ? subject : null,
        diagnosis.message(),
        diagnosis.location(),
        diagnosis.details(),
        null,
        false,
        Story.of(
            outcome,
            late == null
                ? decisiveSteps
                : Stream.concat(decisiveSteps.stream(), Stream.of(late.last().step())).toList()),
        output,
        null,
        needsOf(trace).stream().map(Need::key).toList(),
        notes,
        false,
        new Failure.Names(
            subject.contains("#") ? null : subject,
            null,
            method.equals(subject) ? null : Diagnosis.of(method, outcome).id()),
        late == null ? null : late.margin(names),
        fix);
  }

  /** Returns a sentence that says where the last threads of an abandoned schedule were. */
  public static String describeUnfinished(String subject, Outcome outcome) {
    ThreadNames names = new ThreadNames(outcome.threads());
    List<Decision> steps = outcome.trace().steps();
    Map<String, String> places = new LinkedHashMap<>();
    for (int i = steps.size() - 1; i >= 0 && places.size() < MAX_THREADS; i--) {
      Decision step = steps.get(i);
      places.computeIfAbsent(
          step.thread(), id -> names.quoted(id) + FailureText.at(step.location()));
    }
    return "a schedule of "
        + subject
        + " did not end."
        + (places.isEmpty()
            ? ""
            : " Its last steps were those of " + String.join(", ", places.values()) + ".");
  }

  /**
   * Returns true for a deadlock through a join. It is the code's fault, however late a thread is.
   */
  public static boolean isJoinDeadlock(Outcome outcome) {
    return outcome.ending() instanceof Ending.Hang hang
        && HangText.joinsUnderLock(hang, new ThreadNames(outcome.threads()));
  }

  /** Returns true if a wait in test code has returned spuriously. */
  public static boolean wakesTestCodeSpuriously(Trace trace) {
    return trace.steps().stream()
        .anyMatch(s -> s.operation() == Operation.SPURIOUS && s.call().test);
  }

  private static Set<Need> needsOf(Trace trace) {
    Set<Need> needs = EnumSet.noneOf(Need.class);
    for (EarlyWakeUp early : trace.earlyWakeUps()) {
      if (early.kind() == WakeUp.Kind.SPURIOUS) {
        needs.add(Need.SPURIOUS_WAKEUP);
      } else if (early.stalled() != null && early.nanos() > 0) {
        needs.add(early.polls() ? Need.STALL : Need.EARLY_TIMEOUT);
      }
    }
    if (!trace.staleReads().isEmpty()) {
      needs.add(Need.STALE_READ);
    }
    return needs;
  }
}
