package dev.redflag.runtime.mode.explore.schedule;

import dev.redflag.runtime.mode.explore.model.Operation;
import dev.redflag.runtime.mode.explore.model.ProgramThread;
import dev.redflag.runtime.mode.explore.model.ProgramThread.Status;
import dev.redflag.runtime.mode.explore.model.ProgramThreads;
import dev.redflag.runtime.mode.explore.schedule.Settings.Outsiders;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides when the time of a schedule advances, and when a hang is certain. Time jumps to the next
 * deadline if no thread can run, and accelerates while threads only spin. It follows the real time
 * instead while a thread outside control may still wake a controlled one. Guarded by the
 * scheduler's lock.
 */
final class Timekeeper {
  /** Deadlines this close to each other expire together, as they may on a real system. */
  private static final long TIMER_SLACK = VirtualClock.NANOS_PER_MILLI;

  /** The weight of spinning steps after which time advances. */
  private static final int SPIN_BUDGET = 20_000;

  private static final long FIRST_SPIN_JUMP = 10 * VirtualClock.NANOS_PER_MILLI;
  private static final long LAST_SPIN_JUMP = 60_000 * VirtualClock.NANOS_PER_MILLI;
  private static final long NANOS_PER_LOOP_STEP = 100_000;

  private final VirtualClock clock;
  private final Outsiders outsiders;

  /** The free threads that this schedule has started or woken. */
  private final List<ProgramThread> helpers = new ArrayList<>();

  private int spun;
  private long spinJump = FIRST_SPIN_JUMP;
  private long realSpinStart;
  private boolean yielded;
  private boolean changed;
  private Outcome.Haste haste = Outcome.Haste.NONE;

  Timekeeper(VirtualClock clock, Outsiders outsiders) {
    this.clock = clock;
    this.outsiders = outsiders;
  }

  void addHelper(ProgramThread thread) {
    if (!helpers.contains(thread)) {
      helpers.add(thread);
    }
  }

  Outcome.Haste haste() {
    return haste;
  }

  /** Returns true if a thread outside control is working for this schedule. */
  boolean hasOutsideWork(List<ProgramThread> threads) {
    for (ProgramThread thread : threads) {
      if (thread.status == Status.STALLED) {
        return true;
      }
    }
    return anyActive(helpers);
  }

  /** Returns true if a free thread is active, and the settings do not ignore it. */
  boolean hasActiveOutsider() {
    return outsiders != Outsiders.IGNORE && anyActive(ProgramThreads.free());
  }

  private static boolean anyActive(List<ProgramThread> threads) {
    for (ProgramThread thread : threads) {
      boolean dormant =
          thread.isIdleWorker()
              || (thread.status.isBlocked() && thread.deadline == ProgramThread.NEVER);
      if (thread.status != Status.ENDED && (thread.woken || !dormant)) {
        return true;
      }
    }
    return false;
  }

  static long nextDeadline(List<ProgramThread> threads) {
    long earliest = ProgramThread.NEVER;
    for (ProgramThread thread : threads) {
      earliest = thread.status.isBlocked() ? Math.min(earliest, thread.deadline) : earliest;
    }
    return earliest;
  }

  /** Jumps to the next deadline, and returns false if there is none or it must be awaited. */
  boolean tryJump(List<ProgramThread> threads) {
    long earliest = nextDeadline(threads);
    if (earliest == ProgramThread.NEVER || hasOutsideWork(threads)) {
      return false;
    }
    if (hasActiveOutsider()) {
      if (outsiders == Outsiders.AWAIT) {
        return false;
      }
      haste = Outcome.Haste.WHILE_WORKING;
    }
    for (ProgramThread thread : threads) {
      if (thread.status.isBlocked() && thread.deadline <= earliest + TIMER_SLACK) {
        clock.advanceTo(thread.deadline);
      }
    }
    return true;
  }

  /** Accounts for the step that a thread is about to take. */
  void onStep(ProgramThread chosen, List<ProgramThread> candidates, List<ProgramThread> threads) {
    clock.onStep();
    if (chosen.operation == Operation.LOOP) {
      clock.advanceTo(clock.now() + NANOS_PER_LOOP_STEP);
    }
    for (int i = 0; i < candidates.size(); i++) {
      ProgramThread candidate = candidates.get(i);
      if (candidate.status == Status.READY && !candidate.repetitions.isSpinning()) {
        spun = 0;
        spinJump = FIRST_SPIN_JUMP;
        realSpinStart = 0;
        yielded = false;
        changed = false;
        return;
      }
    }
    yielded |= chosen.operation == Operation.YIELD;
    changed |= chosen.operation != Operation.YIELD && !chosen.isReading();
    spun += spinWeight(chosen);
    if (spun >= SPIN_BUDGET) {
      spun = 0;
      accelerate(threads);
    }
  }

  /** A loop that changes something is less likely to be waiting. */
  private static int spinWeight(ProgramThread thread) {
    if (thread.operation == Operation.YIELD || thread.operation == Operation.LOOP) {
      return 200;
    }
    return thread.isReading() ? 10 : 1;
  }

  private void accelerate(List<ProgramThread> threads) {
    long jump;
    if (outsiders == Outsiders.AWAIT || hasOutsideWork(threads)) {
      long real = System.nanoTime();
      jump = realSpinStart == 0 ? 0 : real - realSpinStart;
      realSpinStart = real;
    } else {
      jump = spinJump;
      spinJump = Math.min(spinJump * 2, LAST_SPIN_JUMP);
      boolean waits = yielded && !changed && haste != Outcome.Haste.WHILE_WORKING;
      haste = waits ? Outcome.Haste.WHILE_YIELDING : Outcome.Haste.WHILE_WORKING;
    }
    clock.advanceTo(Math.min(clock.now() + jump, nextDeadline(threads)));
  }
}
