package dev.redflag.agent.mode.explore.search;

import dev.redflag.runtime.mode.explore.model.Operation;
import dev.redflag.runtime.mode.explore.model.Step;
import dev.redflag.runtime.mode.explore.schedule.Outcome;
import dev.redflag.runtime.mode.explore.schedule.Scheduler;
import dev.redflag.runtime.mode.explore.schedule.Trace;
import dev.redflag.runtime.mode.explore.strategy.Guided;
import dev.redflag.runtime.mode.explore.strategy.Guided.Turn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Simplifies a failed schedule by experiment, and finds the races that it needs. */
final class Shrinker {
  private static final int MAX_RUNS = 300;
  private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Plan plan;
  private final boolean timers;
  private final Predicate<Outcome> failsAlike;
  private final long start = System.nanoTime();
  private int runs;

  /**
   * Creates a shrinker for one failure.
   *
   * @param timers whether sleeps and timeouts may end early
   */
  Shrinker(Plan plan, boolean timers, Predicate<Outcome> failsAlike) {
    this.plan = plan;
    this.timers = timers;
    this.failsAlike = failsAlike;
  }

  /** Returns a strategy that follows a trace as far as the program allows. */
  static Guided following(Trace trace, boolean timers) {
    return new Guided(turnsOf(trace, Set.of()), notifiedIn(trace), timers).waitingForTurns();
  }

  /** Removes ever smaller groups of turns while the failure remains, as in delta debugging. */
  Outcome shrink(Outcome failed) {
    Outcome best = failed;
    List<Turn> turns = turnsOf(failed.trace(), Set.of());
    for (int size = turns.size(); size > 0; size = size == 1 ? 0 : (size + 1) / 2) {
      for (int end = turns.size(); end > 0 && hasBudget(); end -= size) {
        List<Turn> fewer = new ArrayList<>(turns);
        fewer.subList(Math.max(0, end - size), end).clear();
        runs++;
        Outcome outcome = plan.run(new Guided(fewer, notifiedIn(best.trace()), timers));
        if (failsAlike.test(outcome) && outcome.outsideCause() == null) {
          turns = fewer;
          best = cost(outcome.trace()) <= cost(best.trace()) ? outcome : best;
        }
      }
    }
    return best;
  }

  private boolean hasBudget() {
    return runs < MAX_RUNS && System.nanoTime() - start < MAX_NANOS;
  }

  private static long cost(Trace trace) {
    return ((long) trace.preemptions() << 32) + turnsOf(trace, Set.of()).size();
  }

  /**
   * Returns the racy variables that a failure depends on. The failure either disappears if no
   * thread is preempted before an access to the variable, or directly follows a read of it.
   */
  Set<String> harmfulRaces(Outcome failed, String failingThread) {
    Set<String> harmful = new HashSet<>();
    List<Step> steps = failed.trace().steps();
    List<Turn> turns = turnsOf(failed.trace(), Set.of());
    for (String trigger : plan.racy()) {
      List<Turn> later = turnsOf(failed.trace(), Set.of(trigger));
      if (!later.equals(turns)
          && !failsAlike.test(plan.run(new Guided(later, notifiedIn(failed.trace()), timers)))) {
        harmful.add(trigger);
      }
    }
    Step last = steps.isEmpty() ? null : steps.get(steps.size() - 1);
    if (harmful.isEmpty() && last != null && last.thread().equals(failingThread)) {
      if (last.operation() == Operation.READ && plan.racy().contains(last.point().trigger)) {
        harmful.add(last.point().trigger);
      }
    }
    return harmful;
  }

  /**
   * Returns the turns of a trace.
   *
   * @param atomic the triggers of the points at which a preempted thread takes its step first
   */
  private static List<Turn> turnsOf(Trace trace, Set<String> atomic) {
    List<Turn> turns = new ArrayList<>();
    Map<String, Integer> taken = new HashMap<>(Map.of(Scheduler.ROOT, 1));
    Map<String, Integer> preempted = new HashMap<>();
    for (int i = 0; i < trace.steps().size(); i++) {
      Step step = trace.steps().get(i);
      if (step.operation() == Operation.NOTIFIED) {
        continue;
      }
      Turn turn = new Turn(step.thread(), taken.merge(step.thread(), 1, Integer::sum));
      int last = turns.size() - 1;
      if (last >= 0 && trace.preempts(i)) {
        preempted.put(turns.get(last).thread(), last);
      }
      Integer earlier = preempted.get(step.thread());
      if (earlier != null && atomic.contains(step.point().trigger)) {
        turns.set(earlier, turn);
      } else {
        preempted.remove(step.thread());
      }
      if (last >= 0 && turns.get(last).thread().equals(step.thread())) {
        turns.set(last, turn);
      } else {
        turns.add(turn);
      }
    }
    return turns;
  }

  private static List<String> notifiedIn(Trace trace) {
    return trace.steps().stream()
        .filter(step -> step.operation() == Operation.NOTIFIED)
        .map(Step::thread)
        .toList();
  }
}
