package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.runtime.mode.replay.Operation;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a schedule that is long from one that is endless. Both stop reaching new points. A
 * finite loop also counts something: it computes, stores a new value, reads a clock, draws a random
 * number, or changes a JDK object. Nothing proves that a loop which does so is endless. Guarded by
 * the scheduler's lock.
 */
public final class Progress {
  /** The steps without a new point that a schedule may take in any case. */
  public static final int MIN_STEPS = 50_000;

  /** How many times more steps a loop may take if it works, than if it mostly sleeps. */
  public static final int WORK_FACTOR = 32;

  /** The weight of steps that count nothing, after which {@link Changes} compares values. */
  private static final int UNWATCHED_STEPS = 200;

  /** The virtual time for which periodic tasks must have run, because they can hide a timer. */
  private static final long MIN_NANOS = 600_000 * VirtualClock.NANOS_PER_MILLI;

  /** A step of a loop stands for thousands of iterations. */
  private static final int LOOP_WEIGHT = 5;

  private static final int MAX_STRAIGHT_STEPS = 1_000;

  /** Written by the thread that has the turn. A lost update from another thread is harmless. */
  private static int counted;

  private final BitSet reached = new BitSet();
  private final Period repeating = new Period();
  private final Period idling = new Period();
  private int countedBefore;
  private int straightSteps;
  private long longest;

  /** The end of a schedule, from some step on. */
  private static final class Period {
    long firstStep;
    long startNanos;
    long weight;
    long sleptNanos;

    void restart(long step, long now) {
      firstStep = step;
      startNanos = now;
      weight = 0;
      sleptNanos = 0;
    }
  }

  Progress() {
    Changes.reset();
  }

  /** Notes that the program has done something that may bring a loop closer to its end. */
  public static void count() {
    counted++;
  }

  /**
   * Notes that a thread stops. Steps that no loop of the program repeats come from a loop in the
   * JDK, such as that of a stream, which is taken to be finite.
   *
   * @param repeats whether the thread has jumped backwards since its last step, or blocks
   */
  void onStop(boolean repeats) {
    straightSteps = repeats ? 0 : straightSteps + 1;
    if (straightSteps > MAX_STRAIGHT_STEPS) {
      count();
    }
  }

  /**
   * Accounts for the step that a thread is about to take, and returns true if it is new: its point
   * has not been reached before, or its thread has not run for a long time.
   */
  boolean onStep(ProgramThread thread, long step, long now) {
    boolean novel =
        step == 0
            || step - thread.lastStep > MIN_STEPS / 4
            || !reached.get(thread.point.number)
            || !reached.get(thread.call.number);
    if (novel) {
      reached.set(thread.point.number);
      reached.set(thread.call.number);
      repeating.restart(step, now);
    }
    if (novel || counted != countedBefore) {
      countedBefore = counted;
      idling.restart(step, now);
    }
    int weight = thread.operation == Operation.LOOP ? LOOP_WEIGHT : 1;
    repeating.weight += weight;
    idling.weight += weight;
    longest = Math.max(longest, repeating.weight);
    Changes.watch(idling.weight > UNWATCHED_STEPS);
    return novel;
  }

  /** Ignores what the running thread has counted, because its loop cannot end by counting. */
  void discount() {
    countedBefore = counted;
  }

  /** Notes that time has jumped, because no thread could run. */
  void onJump(long nanos) {
    repeating.sleptNanos += nanos;
  }

  /** Notes that something from outside has given the threads new work. */
  void restart(long step, long now) {
    repeating.restart(step, now);
    idling.restart(step, now);
  }

  /** Returns the weight of the steps since the last new point. */
  long repeated() {
    return repeating.weight;
  }

  /**
   * Returns true if the threads have long repeated their steps without counting, and so only wait.
   */
  boolean isIdling() {
    return idling.weight > 2 * MAX_STRAIGHT_STEPS;
  }

  /** Returns the largest value that {@link #repeated} has had. */
  long longest() {
    return longest;
  }

  /** Returns the last step that reached a new point. */
  long lastNovelStep() {
    return repeating.firstStep;
  }

  /** Returns why the schedule is endless, or null if it may still end. */
  Ending.@Nullable Cause endless(
      long endlessAfter, long step, long now, List<ProgramThread> threads) {
    if (idling.weight > MIN_STEPS && hasTriedAll(idling, step, now, threads)) {
      return Ending.Cause.SPIN;
    }
    boolean sleeps = repeating.sleptNanos >= MIN_NANOS;
    long bound = sleeps ? endlessAfter / WORK_FACTOR : endlessAfter;
    if (repeating.weight <= bound || !hasTriedAll(repeating, step, now, threads)) {
      return null;
    }
    return sleeps ? Ending.Cause.OVERDUE : Ending.Cause.OVERRUN;
  }

  /** Returns true if no thread that waits for a deadline can be expected to do something new. */
  private static boolean hasTriedAll(
      Period period, long step, long now, List<ProgramThread> threads) {
    for (int i = 0; i < threads.size(); i++) {
      ProgramThread thread = threads.get(i);
      boolean timed = thread.wait != null && thread.wait.deadline() != Wait.NEVER;
      boolean untried =
          step - thread.lastStep > MIN_STEPS / 4 || now - period.startNanos < MIN_NANOS;
      if (timed && untried && !thread.isIdleWorker()) {
        return false;
      }
    }
    return true;
  }
}
