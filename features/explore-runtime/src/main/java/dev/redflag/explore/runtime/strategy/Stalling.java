package dev.redflag.explore.runtime.strategy;

import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.runtime.mode.replay.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Makes one thread late. While that thread stands still, the others run without preemptions, and
 * their sleeps and timeouts end in the order of their deadlines.
 */
public final class Stalling extends Guided {
  /** The weight of the steps that the other threads may take, because they may spin. */
  private static final int MAX_WORK = 20_000;

  private static final int SPIN_WEIGHT = 200;

  /**
   * Where a thread stalls.
   *
   * @param step a step of that thread in an earlier schedule
   * @param occurrence how often the thread takes this step before
   * @param delay how many further steps the thread takes from there
   */
  public record Moment(Decision step, int occurrence, int delay) {
    /** Returns the moment that lies a number of steps after this one. */
    public Moment later(int steps) {
      return new Moment(step, occurrence, delay + steps);
    }
  }

  private final Moment moment;
  private final long limitMillis;
  private final List<ProgramThread> others = new ArrayList<>();
  private int arrivals;
  private int stepsAtStall = -1;
  private @Nullable ProgramThread late;
  private long sinceNanos = Wait.NEVER;
  private int work;

  /**
   * Creates the strategy.
   *
   * @param limitMillis the longest stall; with a negative one, no wait ends early
   */
  public Stalling(Moment moment, long limitMillis) {
    super(List.of(), List.of(), Map.of());
    this.moment = moment;
    this.limitMillis = limitMillis;
  }

  /** Returns the earliest deadline of the threads that take part in the schedule. */
  public static long nextDeadline(List<ProgramThread> waiting) {
    long earliest = Wait.NEVER;
    for (int i = 0; i < waiting.size(); i++) {
      ProgramThread thread = waiting.get(i);
      if (thread.deadline() < earliest && !thread.isBystander()) {
        earliest = thread.deadline();
      }
    }
    return earliest;
  }

  @Override
  public void onArrival(ProgramThread thread) {
    super.onArrival(thread);
    Decision wanted = moment.step();
    if (!thread.id.equals(wanted.thread())) {
      return;
    }
    if (stepsAtStall < 0 && isAt(thread, wanted)) {
      stepsAtStall = arrivals == moment.occurrence() ? thread.steps + moment.delay() : -1;
      arrivals++;
    }
    if (thread.steps == stepsAtStall) {
      late = thread;
    }
  }

  /** The equals method of a record links a call site, which must not happen under the lock. */
  private static boolean isAt(ProgramThread thread, Decision step) {
    return thread.operation == step.operation()
        && thread.point == step.point()
        && thread.call == step.call()
        && thread.entersCall == step.entersCall();
  }

  @Override
  public @Nullable WakeUp wakeEarly(
      List<ProgramThread> ready, List<ProgramThread> waiting, long now) {
    if (late == null || !ready.contains(late)) {
      return super.wakeEarly(ready, waiting, now);
    }
    sinceNanos = Math.min(sinceNanos, now);
    long deadline = nextDeadline(waiting);
    if (ready.size() > 1
        || deadline == Wait.NEVER
        || Wait.roundToMillis(deadline - sinceNanos) > limitMillis) {
      return null;
    }
    ProgramThread first = waiting.get(0);
    for (ProgramThread thread : waiting) {
      first = thread.deadline() < first.deadline() ? thread : first;
    }
    work++;
    return work > MAX_WORK ? null : new WakeUp(run(first), WakeUp.Kind.TIMEOUT);
  }

  @Override
  public ProgramThread choose(List<ProgramThread> candidates) {
    if (late == null || !candidates.contains(late)) {
      return super.choose(candidates);
    } else if (candidates.size() == 1 || work > MAX_WORK) {
      late = null;
      return super.choose(candidates);
    }
    others.clear();
    others.addAll(candidates);
    others.remove(late);
    ProgramThread chosen = super.choose(others);
    boolean spins = chosen.operation == Operation.LOOP || chosen.operation == Operation.YIELD;
    work += spins ? SPIN_WEIGHT : 1;
    return chosen;
  }
}
