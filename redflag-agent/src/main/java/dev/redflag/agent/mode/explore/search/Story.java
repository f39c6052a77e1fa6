package dev.redflag.agent.mode.explore.search;

import dev.redflag.analysis.explore.Failure;
import dev.redflag.runtime.mode.explore.model.Operation;
import dev.redflag.runtime.mode.explore.model.Step;
import dev.redflag.runtime.mode.explore.schedule.Outcome;
import dev.redflag.runtime.mode.explore.schedule.Trace;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Selects the steps that explain a failure, and puts them into words. */
final class Story {
  /** A schedule with at most this many steps is shown whole. */
  private static final int WHOLE = 24;

  private static final int LAST_STEPS = 10;
  private static final int LAST_PREEMPTIONS = 5;

  /** The steps shown before and after a preemption. */
  private static final int CONTEXT = 3;

  private Story() {}

  static List<Failure.Step> of(Outcome outcome) {
    ThreadNames names = new ThreadNames(outcome.threads());
    List<Step> steps = outcome.trace().steps();
    List<Failure.Step> described = new ArrayList<>();
    BitSet shown = select(outcome.trace());
    for (int i = shown.nextSetBit(0); i >= 0; i = shown.nextSetBit(i + 1)) {
      Step step = steps.get(i);
      boolean hasLine = step.operation() != Operation.END;
      described.add(
          new Failure.Step(
              i + 1, names.of(step.thread()), action(step), hasLine ? step.point().location : ""));
    }
    return described;
  }

  private static BitSet select(Trace trace) {
    List<Step> steps = trace.steps();
    BitSet shown = new BitSet();
    shown.set(steps.size() <= WHOLE ? 0 : steps.size() - LAST_STEPS, steps.size());
    int preemptions = 0;
    for (int i = steps.size() - 1; i > 0 && preemptions < LAST_PREEMPTIONS; i--) {
      if (trace.preempts(i)) {
        preemptions++;
        shown.set(Math.max(0, i - CONTEXT), Math.min(steps.size(), i + CONTEXT));
        int resumed = nextStepOf(steps.get(i - 1).thread(), steps, i);
        shown.set(Math.max(i, resumed - 1), Math.min(steps.size(), resumed + 1));
      }
    }
    return shown;
  }

  private static int nextStepOf(String thread, List<Step> steps, int from) {
    int next = from;
    while (next < steps.size() && !steps.get(next).thread().equals(thread)) {
      next++;
    }
    return next;
  }

  /** Returns what a thread does in a step, as a phrase that follows its name. */
  static String action(Step step) {
    String subject = step.point().subject;
    String member = subject.substring(subject.lastIndexOf('.', subject.lastIndexOf('.') - 1) + 1);
    String variable = subject.endsWith("[]") ? "an element of " + subject : member;
    return switch (step.operation()) {
      case START -> "starts";
      case END -> "ends";
      case LOCK -> "enters a monitor";
      case READ -> "reads " + variable;
      case WRITE -> "writes " + variable;
      case CALL -> "calls " + subject;
      case YIELD -> "yields";
      case LOOP -> "continues a loop";
      case RESUME ->
          step.point().operation == Operation.CALL ? "wakes up in " + subject : "wakes up";
      case NOTIFIED -> "is the waiter that notify selects";
    };
  }
}
