package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThread.Status;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.runtime.mode.replay.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the time of a schedule advances. Time jumps to the next deadline if no thread can
 * run, and accelerates while threads only repeat their steps. It follows the real time instead
 * while something outside control may still wake a thread. Guarded by the scheduler's lock.
 */
final class Timekeeper {
  /** Deadlines this close to each other expire together, as they may on a real system. */
  private static final long TIMER_SLACK = VirtualClock.NANOS_PER_MILLI;

  /** The weight of repeated steps after which time starts to advance, and doubles its speed. */
  private static final int WORK_PER_DOUBLING = 20_000;

  private static final long FIRST_NANOS_PER_WORK = 500;
  private static final long MAX_NANOS_PER_WORK = 3_000_000;

  /** About what a step takes without the scheduler. */
  private static final long REAL_NANOS_PER_STEP = 50;

  private static final long NANOS_PER_LOOP_STEP = 100_000;

  private final VirtualClock clock;
  private final Settings settings;
  private final Outside outside;

  private final Progress progress;

  private int work;
  private long nanosPerWork;
  private boolean hasty;

  Timekeeper(VirtualClock clock, Settings settings, Outside outside, Progress progress) {
    this.clock = clock;
    this.settings = settings;
    this.outside = outside;
    this.progress = progress;
  }

  boolean wasHasty() {
    return hasty;
  }

  /** Notes that a deadline may have expired that would not have expired in a real run. */
  void markHaste() {
    hasty = true;
  }

  /** Returns true if a stalled thread or a child process is working for this schedule. */
  boolean hasOutsideWork(List<ProgramThread> threads) {
    for (int i = 0; i < threads.size(); i++) {
      if (threads.get(i).status == Status.STALLED) {
        return true;
      }
    }
    return outside.hasChildProcess();
  }

  /** Returns the socket or selector at which a thread may be waiting for another process. */
  Wait.@Nullable Resource awaitedClient(List<ProgramThread> threads) {
    Wait.Resource found = null;
    for (int i = 0; settings.clientMillis() > 0 && i < threads.size(); i++) {
      Wait.Resource resource = threads.get(i).awaitedResource();
      if (resource != null
          && resource.awaitsClient()
          && (found == null || resource.isAvailable())) {
        found = resource;
      }
    }
    return found;
  }

  private boolean dependsOnOutside(List<ProgramThread> threads) {
    return outside.isInvolved() || awaitedClient(threads) != null;
  }

  static long nextDeadline(List<ProgramThread> threads) {
    long earliest = Wait.NEVER;
    for (int i = 0; i < threads.size(); i++) {
      earliest = Math.min(earliest, threads.get(i).deadline());
    }
    return earliest;
  }

  /** Jumps to the next deadline, and returns false if there is none or it must be awaited. */
  boolean tryJump(List<ProgramThread> threads) {
    long earliest = nextDeadline(threads);
    if (earliest == Wait.NEVER
        || settings.isSetUp()
        || (settings.patient() && dependsOnOutside(threads))
        || outside.mayReact()
        || hasOutsideWork(threads)) {
      return false;
    }
    if (dependsOnOutside(threads)) {
      markHaste();
    }
    progress.onJump(earliest - clock.now());
    for (ProgramThread thread : threads) {
      if (thread.deadline() <= earliest + TIMER_SLACK) {
        clock.advanceTo(thread.deadline());
      }
    }
    return true;
  }

  /**
   * Accounts for the step that a thread is about to take.
   *
   * @param novel whether no thread has reached its point before
   */
  void onStep(
      ProgramThread chosen,
      boolean novel,
      List<ProgramThread> candidates,
      List<ProgramThread> threads) {
    clock.onStep();
    if (!outside.hasChildProcess()) {
      clock.stop();
    }
    if (chosen.operation == Operation.LOOP) {
      clock.advanceTo(clock.now() + NANOS_PER_LOOP_STEP);
    }
    if (novel) {
      work = 0;
      nanosPerWork = 0;
    }
    int weight = allSpin(candidates) ? spinWeight(chosen) : 1;
    work += weight;
    if (work >= WORK_PER_DOUBLING) {
      work = 0;
      nanosPerWork = Math.min(Math.max(FIRST_NANOS_PER_WORK, 2 * nanosPerWork), MAX_NANOS_PER_WORK);
    }
    if (nanosPerWork > 0) {
      accelerate(weight, threads);
    }
  }

  private static boolean allSpin(List<ProgramThread> candidates) {
    for (int i = 0; i < candidates.size(); i++) {
      if (!candidates.get(i).repetitions.isSpinning()) {
        return false;
      }
    }
    return true;
  }

  /** A loop that changes something is less likely to be waiting. */
  private static int spinWeight(ProgramThread thread) {
    if (thread.operation == Operation.YIELD || thread.operation == Operation.LOOP) {
      return 200;
    }
    return thread.isReading() ? 10 : 1;
  }

  private void accelerate(int weight, List<ProgramThread> threads) {
    if (settings.isSetUp()
        || (settings.patient() && dependsOnOutside(threads))
        || outside.mayReact()
        || hasOutsideWork(threads)) {
      clock.flowSince(System.nanoTime());
      return;
    }
    boolean works = !progress.isIdling();
    boolean awaitsWork = works && progress.repeated() < settings.patience();

    hasty |= !awaitsWork && (works || dependsOnOutside(threads));
    long nanos = awaitsWork ? REAL_NANOS_PER_STEP : weight * nanosPerWork;
    clock.advanceTo(Math.min(clock.now() + nanos, nextDeadline(threads)));
  }
}
