package dev.redflag.agent.mode.explore.search;

import dev.redflag.runtime.mode.explore.schedule.Ending;
import dev.redflag.runtime.mode.explore.schedule.Outcome;
import dev.redflag.runtime.mode.explore.schedule.Settings.Outsiders;
import dev.redflag.runtime.mode.explore.strategy.Guided;
import dev.redflag.runtime.mode.explore.strategy.PartialOrderSampling;
import dev.redflag.runtime.mode.explore.strategy.Replay;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes sure that a failure is caused by the schedule, and not by exploration itself. */
final class Verifier {
  /** The real time after which threads that only yield are known to be waiting. */
  private static final long YIELDING_MILLIS = 2_000;

  private static final int ATTEMPTS = 3;
  private static final int SCHEDULES_TO_PASS = 20;

  /** What caused a failure. */
  enum Verdict {
    REAL(""),
    CAUSED_BY_VIRTUAL_TIME(""),
    CAUSED_BY_REPETITION("it cannot be repeated in one JVM"),
    CAUSED_BY_CONTROL("it passes only without the scheduler"),
    NOT_REPRODUCED("it failed once, but not again under the same schedule");

    final String reason;

    Verdict(String reason) {
      this.reason = reason;
    }
  }

  private record Passed(Plan plan, Outcome outcome) {}

  private final Subject subject;
  private final boolean timers;
  private @Nullable Passed passed;
  private List<String> outputOfFailure = List.of();

  Verifier(Subject subject, boolean timers) {
    this.subject = subject;
    this.timers = timers;
  }

  void onPassed(Plan plan, Outcome outcome) {
    passed = outcome.ending() instanceof Ending.Passed ? new Passed(plan, outcome) : passed;
  }

  /** Returns what the subject printed in the schedule that was judged last. */
  List<String> outputOfFailure() {
    return outputOfFailure;
  }

  /** Judges the failure of the latest schedule, by running more schedules. */
  Verdict judge(Plan plan, Outcome failed, Diagnosis diagnosis) {
    outputOfFailure = subject.output();
    if (isLockHang(failed)) {
      return Verdict.REAL; // It may have left a shared lock unusable, so no other run is evidence.
    } else if (!isRepeatable()) {
      return Verdict.CAUSED_BY_REPETITION;
    } else if (failed.haste() != Outcome.Haste.NONE && !failsInRealTime(plan, failed, diagnosis)) {
      return Verdict.CAUSED_BY_VIRTUAL_TIME;
    } else if (!subject.hasPassedUncontrolled()) {
      return Verdict.REAL;
    } else if (!canPass(plan)) {
      return Verdict.CAUSED_BY_CONTROL;
    }
    return failsAgain(plan, failed, diagnosis) ? Verdict.REAL : Verdict.NOT_REPRODUCED;
  }

  /** Returns true if a thread waits for a lock that another thread of the same schedule holds. */
  private static boolean isLockHang(Outcome outcome) {
    return outcome.ending() instanceof Ending.Hang hang
        && hang.threads().stream().anyMatch(t -> outcome.threads().containsValue(t.owner()));
  }

  /** Returns true if a run that has passed before still passes. */
  private boolean isRepeatable() {
    Passed reference = passed;
    for (int i = 0; i < ATTEMPTS; i++) {
      if (reference != null) {
        Replay again = new Replay(reference.outcome.trace().steps());
        if (!reference.plan.run(again).ending().isFailure()) {
          return true;
        }
      } else if (!subject.hasPassedUncontrolled() || passesUncontrolled()) {
        return true;
      }
    }
    return false;
  }

  private boolean passesUncontrolled() {
    ThreadState state = Threads.current();
    state.inRuntime = false;
    try {
      return subject.passesUncontrolled();
    } finally {
      state.inRuntime = true;
    }
  }

  private boolean failsInRealTime(Plan plan, Outcome failed, Diagnosis diagnosis) {
    boolean yielding = failed.haste() == Outcome.Haste.WHILE_YIELDING;
    Outcome again =
        plan.with(Outsiders.AWAIT, yielding ? YIELDING_MILLIS : plan.limitMillis())
            .run(Shrinker.following(failed.trace(), timers));
    return (yielding && again.ending() instanceof Ending.Abandoned) || failsAlike(again, diagnosis);
  }

  private boolean canPass(Plan plan) {
    for (int i = 0; passed == null && i < SCHEDULES_TO_PASS; i++) {
      onPassed(
          plan,
          plan.run(
              i == 0
                  ? new Guided(List.of(), List.of(), false)
                  : new PartialOrderSampling(plan.seed() + i)));
    }
    return passed != null;
  }

  private boolean failsAgain(Plan plan, Outcome failed, Diagnosis diagnosis) {
    for (int i = 0; i < ATTEMPTS; i++) {
      if (failsAlike(plan.run(Shrinker.following(failed.trace(), timers)), diagnosis)) {
        return true;
      }
    }
    return false;
  }

  /** Returns true if a replay takes exactly the same steps to the same failure. */
  boolean replays(Plan plan, Outcome failed, Diagnosis diagnosis) {
    Replay replay = new Replay(failed.trace().steps());
    Outcome again = plan.run(replay);
    return failsAlike(again, diagnosis)
        && again.outsideCause() == null
        && replay.repeated() == failed.trace().steps().size();
  }

  boolean failsAlike(Outcome outcome, Diagnosis diagnosis) {
    return outcome.ending().isFailure()
        && Diagnosis.of(subject.name(), outcome).id().equals(diagnosis.id());
  }
}
