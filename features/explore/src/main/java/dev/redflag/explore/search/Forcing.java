package dev.redflag.explore.search;

import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.schedule.Progress;
import dev.redflag.explore.runtime.strategy.Guided;
import dev.redflag.explore.runtime.strategy.PartialOrderSampling;
import dev.redflag.explore.runtime.strategy.Strategy;
import dev.redflag.explore.story.Diagnosis;
import dev.redflag.predict.Steering;
import dev.redflag.predict.SteeringResult;
import dev.redflag.runtime.mode.replay.Rules;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a schedule in which the threads of one finding meet, for {@code redflag confirm}.
 * The same strategy then runs without holding a thread back, which shows what the meeting changed.
 */
public record Forcing(Steering steering, Subject subject) {
  private static final int SCHEDULES = 40;
  private static final long MILLIS = 20_000;

  /** Every second schedule holds threads this much longer, for a partner that sleeps first. */
  private static final int PATIENCE = 100;

  private static final Rules RULES =
      new Rules(Rules.Granularity.FINE, Long.MAX_VALUE, Set.of(), Set.of());

  /** Forces the finding, unless the subject is a test that does not reach it. */
  public void run() throws IOException {
    if (!subject.isProgram() && !isReached()) {
      return;
    }
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(MILLIS);
    for (int i = 0; i < SCHEDULES; i++) {
      Plan plan = planOf(i);
      steering.start(i % 2 == 0 ? 1 : PATIENCE);
      Outcome steered = plan.run(strategy(i), MILLIS);
      List<Thread> met = steering.stop();
      boolean deadlock = steering.plan().forcesDeadlock();
      if (deadlock && waitForEachOther(met, steered)) {
        steering.report(new SteeringResult(true, null));
        return;
      } else if (!isControlled(steered)) {
        return;
      } else if (!deadlock && !met.isEmpty()) {
        steering.report(
            new SteeringResult(true, difference(steered, plan.run(strategy(i), MILLIS))));
        return;
      } else if (steered.ending().isFailure() || System.nanoTime() - end > 0) {
        return;
      }
    }
    if (subject.isProgram() && steering.takeReached()) { // Threads also run between two tests.
      steering.report(new SteeringResult(false, null));
    }
  }

  private boolean isReached() {
    return !planOf(-1).run(strategy(0), MILLIS).ending().isFailure() && steering.takeReached();
  }

  private Plan planOf(long seed) {
    return Plan.of(subject, seed, RULES, Set.of(), Progress.MIN_STEPS, Set.of());
  }

  /** The first schedules switch threads only when they must, so that they expose no other bug. */
  private static Strategy strategy(int schedule) {
    return schedule < 2 ? Guided.withoutPreemptions() : new PartialOrderSampling(schedule);
  }

  private static boolean isControlled(Outcome outcome) {
    return outcome.outsideCause() == null
        && !(outcome.ending() instanceof Ending.Abandoned)
        && Doubt.of(outcome.ending(), false) == null;
  }

  /** Returns true if one of the threads is part of a cycle of threads that wait for locks. */
  private static boolean waitForEachOther(List<Thread> threads, Outcome outcome) {
    Map<@Nullable Thread, @Nullable Thread> awaited = new HashMap<>();
    if (outcome.ending() instanceof Ending.Hang hang) {
      hang.threads().forEach(t -> awaited.put(outcome.threads().get(t.step().thread()), t.owner()));
    }
    for (Thread start : threads) {
      Thread next = start;
      for (int steps = 0; next != null && steps < awaited.size(); steps++) {
        next = awaited.get(next);
        if (start.equals(next)) {
          return true;
        }
      }
    }
    return false;
  }

  private @Nullable String difference(Outcome steered, Outcome control) {
    Diagnosis with = failureOf(steered);
    Diagnosis without = failureOf(control);
    if (with == null) {
      return without == null ? null : "it passes, and otherwise " + without.message();
    }
    return (without != null && without.id().equals(with.id())) ? null : with.message();
  }

  private @Nullable Diagnosis failureOf(Outcome outcome) {
    return outcome.ending().isFailure() ? Diagnosis.of(subject.name(), outcome) : null;
  }
}
