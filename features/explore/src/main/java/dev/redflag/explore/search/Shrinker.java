package dev.redflag.explore.search;

import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.schedule.Roster;
import dev.redflag.explore.runtime.schedule.StaleRead;
import dev.redflag.explore.runtime.schedule.Trace;
import dev.redflag.explore.runtime.strategy.Guided;
import dev.redflag.explore.runtime.strategy.Guided.Turn;
import dev.redflag.explore.runtime.strategy.Strategy;
import dev.redflag.explore.runtime.strategy.WakeUp;
import dev.redflag.explore.story.Story;
import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.runtime.mode.replay.StaleChoice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Simplifies a failed schedule by experiment, and finds the races that it needs. */
final class Shrinker {
  private static final int MAX_RUNS = 300;
  private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** A thread that takes this many steps without blocking probably spins for another thread. */
  private static final int SPIN_STEPS = 5_000;

  private final Function<Strategy, @Nullable Outcome> runner;
  private final Predicate<@Nullable Outcome> failsAlike;
  private final long start = System.nanoTime();
  private int runs;

  /**
   * Creates a shrinker for one failure.
   *
   * @param runner runs a schedule, and returns null if no time is left
   */
  Shrinker(Function<Strategy, @Nullable Outcome> runner, Predicate<@Nullable Outcome> failsAlike) {
    this.runner = runner;
    this.failsAlike = failsAlike;
  }

  /** Returns a strategy that follows a trace as far as the program allows, but not its haste. */
  static Guided following(Trace trace) {
    Map<String, WakeUp.Kind> early = earlyIn(trace);
    early.values().removeIf(kind -> kind == WakeUp.Kind.HASTY);
    return guided(turnsOf(trace, Set.of()), trace, early).waitingForTurns();
  }

  /**
   * Returns a strategy that takes some turns, with the notifications and stale reads of a trace.
   */
  private static Guided guided(List<Turn> turns, Trace model, Map<String, WakeUp.Kind> early) {
    return new Guided(turns, notifiedIn(model), early).reading(model.staleChoices());
  }

  /**
   * Removes stale reads and early wake-ups, and then ever smaller groups of turns while the failure
   * remains, as in delta debugging.
   */
  Outcome shrink(Outcome failed) {
    Outcome best = withFewestStaleReads(failed);
    List<Turn> turns = turnsOf(best.trace(), Set.of());
    Map<String, WakeUp.Kind> early = earlyIn(best.trace());
    for (WakeUp.Kind kind : WakeUp.Kind.values()) {
      Map<String, WakeUp.Kind> fewer = new HashMap<>(early);
      Outcome outcome = fewer.values().removeIf(kind::equals) ? tryFail(turns, best, fewer) : null;
      early = outcome == null ? early : fewer;
      best = outcome == null ? best : outcome;
    }
    for (int size = turns.size(); size > 0; size = size == 1 ? 0 : (size + 1) / 2) {
      for (int end = turns.size(); end > 0 && hasBudget(); end -= size) {
        List<Turn> fewer = new ArrayList<>(turns);
        fewer.subList(Math.max(0, end - size), end).clear();
        Outcome outcome = tryFail(fewer, best, early);
        if (outcome != null) {
          turns = fewer;
          best = cost(outcome.trace()) <= cost(best.trace()) ? outcome : best;
        }
      }
    }
    return withFewestStaleReads(best);
  }

  /**
   * Removes each stale read that the failure does not need, and shortens each that need not last.
   */
  private Outcome withFewestStaleReads(Outcome failed) {
    Trace trace = failed.trace();
    List<StaleChoice> choices = trace.staleChoices();
    for (int i = choices.size() - 1; i >= 0; i--) {
      for (List<StaleChoice> weaker : weaken(choices, i)) {
        Outcome outcome =
            runner.apply(guided(turnsOf(trace, Set.of()), trace, earlyIn(trace)).reading(weaker));
        if (outcome != null && failsAlike.test(outcome)) {
          return withFewestStaleReads(outcome);
        }
      }
    }
    return failed;
  }

  private static List<List<StaleChoice>> weaken(List<StaleChoice> choices, int index) {
    StaleChoice choice = choices.get(index);
    List<StaleChoice> without = new ArrayList<>(choices);
    without.remove(index);
    // A loop that reads the latest value ends, so its later reads must move up to occur at all.
    List<StaleChoice> movedUp = without.stream().map(other -> other.without(choice)).toList();
    List<StaleChoice> brief = new ArrayList<>(choices);
    brief.set(index, choice.with(choice.age(), false));
    return Stream.of(without, movedUp, brief)
        .distinct()
        .filter(other -> !other.equals(choices))
        .toList();
  }

  /** Returns the indices of the steps whose switches a shrunk failure depends on. */
  List<Integer> decisiveSteps(Outcome failed) {
    List<Integer> verified =
        Story.fewPreemptions(failed.trace()).stream()
            .filter(step -> isAvoidedWithoutPreemption(failed.trace(), step))
            .toList();
    int found = verified.isEmpty() ? decisiveStep(failed) : -1;
    return found < 0 ? verified : List.of(found);
  }

  /**
   * Returns true if the failure disappears when the thread that a step preempts runs until it
   * blocks. If that thread spins instead, the switch was unavoidable and explains nothing.
   */
  private boolean isAvoidedWithoutPreemption(Trace trace, int step) {
    List<Turn> turns = turnsOf(trace, Set.of());
    int preempted = -1;
    String running = "";
    for (Decision earlier : trace.steps().subList(0, step)) {
      if (earlier.operation() != Operation.NOTIFIED && !earlier.thread().equals(running)) {
        running = earlier.thread();
        preempted++;
      }
    }
    String thread = preempted < 0 ? Roster.ROOT : running;
    turns.add(preempted + 1, new Turn(thread, step + 1 + SPIN_STEPS));
    Outcome outcome = runner.apply(guided(turns, trace, earlyIn(trace)));
    return outcome != null && !failsAlike.test(outcome) && !spins(thread, outcome.trace(), step);
  }

  private static boolean spins(String thread, Trace trace, int from) {
    return trace.steps().stream()
            .skip(from)
            .filter(step -> step.operation() != Operation.NOTIFIED)
            .takeWhile(step -> step.thread().equals(thread))
            .count()
        >= SPIN_STEPS;
  }

  /**
   * Returns the index of a step whose switch the failure depends on, or -1 if none is found. The
   * schedule passes if it is followed up to that switch and then runs without preemptions, and
   * fails if it is followed through it.
   */
  private int decisiveStep(Outcome failed) {
    Trace trace = failed.trace();
    List<Turn> turns = turnsOf(trace, Set.of());
    int passes = 0;
    int fails = turns.size();
    boolean anyPassed = false;
    while (fails - passes > 1) {
      int middle = (passes + fails) / 2;
      Outcome outcome = runner.apply(guided(turns.subList(0, middle), trace, earlyIn(trace)));
      if (outcome == null) {
        return -1;
      } else if (failsAlike.test(outcome)) {
        fails = middle;
      } else {
        passes = middle;
        anyPassed = true;
      }
    }
    return anyPassed ? startOf(fails - 1, trace.steps()) : -1;
  }

  private static int startOf(int turn, List<Decision> steps) {
    String running = "";
    for (int i = 0, turns = 0; i < steps.size(); i++) {
      Decision step = steps.get(i);
      if (step.operation() != Operation.NOTIFIED && !step.thread().equals(running)) {
        running = step.thread();
        if (turns++ == turn) {
          return i;
        }
      }
    }
    return -1;
  }

  /** Runs some turns, and returns the outcome if it is the same failure. */
  private @Nullable Outcome tryFail(
      List<Turn> turns, Outcome model, Map<String, WakeUp.Kind> early) {
    runs++;
    Outcome outcome = runner.apply(guided(turns, model.trace(), early));
    return failsAlike.test(outcome) ? outcome : null;
  }

  private boolean hasBudget() {
    return runs < MAX_RUNS && System.nanoTime() - start < MAX_NANOS;
  }

  private static long cost(Trace trace) {
    return ((long) (trace.preemptions() + trace.earlyWakeUps().size()) << 32)
        + turnsOf(trace, Set.of()).size();
  }

  /**
   * Returns the racy variables that a failure depends on. The failure either disappears if no
   * thread is preempted before an access to the variable, or needs a stale read of it or behind it,
   * or directly follows a read of it.
   */
  Set<String> harmfulRaces(Outcome failed, Set<String> racy, String failingThread) {
    Set<String> harmful = new HashSet<>();
    List<Decision> steps = failed.trace().steps();
    List<Turn> turns = turnsOf(failed.trace(), Set.of());
    for (String trigger : racy) {
      List<Turn> later = turnsOf(failed.trace(), Set.of(trigger));
      if (!later.equals(turns) && isAvoided(later, failed)) {
        harmful.add(trigger);
      }
    }
    for (StaleRead stale : failed.trace().staleReads()) {
      harmful.add(stale.read().point().trigger);
      if (stale.cause() != null) {
        harmful.add(stale.cause().read().point().trigger);
      }
    }
    Decision last = steps.isEmpty() ? null : steps.get(steps.size() - 1);
    if (harmful.isEmpty() && last != null && last.thread().equals(failingThread)) {
      if (last.operation() == Operation.READ && racy.contains(last.point().trigger)) {
        harmful.add(last.point().trigger);
      }
    }
    return harmful;
  }

  private boolean isAvoided(List<Turn> turns, Outcome failed) {
    Outcome outcome = runner.apply(guided(turns, failed.trace(), earlyIn(failed.trace())));
    return outcome != null && !failsAlike.test(outcome);
  }

  /**
   * Returns the turns of a trace.
   *
   * @param atomic the triggers of the points at which a preempted thread takes its step first
   */
  private static List<Turn> turnsOf(Trace trace, Set<String> atomic) {
    List<Turn> turns = new ArrayList<>();
    Map<String, Integer> taken = new HashMap<>(Map.of(Roster.ROOT, 1));
    Map<String, Integer> preempted = new HashMap<>();
    for (int i = 0; i < trace.steps().size(); i++) {
      Decision step = trace.steps().get(i);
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

  /** Returns the early wake-ups of a trace, in the form that {@link Guided} takes. */
  private static Map<String, WakeUp.Kind> earlyIn(Trace trace) {
    Map<String, WakeUp.Kind> early = new HashMap<>();
    Map<String, Integer> taken = new HashMap<>(Map.of(Roster.ROOT, 1));
    int next = 0;
    for (Trace.EarlyWakeUp wakeUp : trace.earlyWakeUps()) {
      for (; next < wakeUp.step(); next++) {
        Decision step = trace.steps().get(next);
        taken.merge(step.thread(), step.operation() == Operation.NOTIFIED ? 0 : 1, Integer::sum);
      }
      String thread = trace.steps().get(next).thread();
      early.put(Guided.keyOf(thread, taken.getOrDefault(thread, 0)), wakeUp.kind());
    }
    return early;
  }

  private static List<String> notifiedIn(Trace trace) {
    return trace.steps().stream()
        .filter(step -> step.operation() == Operation.NOTIFIED)
        .map(Decision::thread)
        .toList();
  }
}
