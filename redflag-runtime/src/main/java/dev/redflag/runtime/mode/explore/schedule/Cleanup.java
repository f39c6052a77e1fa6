package dev.redflag.runtime.mode.explore.schedule;

import dev.redflag.runtime.mode.explore.model.ProgramThread;
import dev.redflag.runtime.mode.explore.model.ProgramThread.Exit;
import dev.redflag.runtime.mode.explore.model.ProgramThread.Status;
import dev.redflag.runtime.race.Races;
import java.util.ArrayList;
import java.util.List;

/**
 * Disposes of the threads that are left when a schedule ends.
 *
 * <p>The threads of a program are aborted, as they would be by the JVM's exit. Those of a test
 * become free, because later tests may need them, unless the test hangs. Idle workers that the
 * schedule has started leave their pool, which starts new ones on demand. A test can therefore leak
 * a pool in every schedule, and a shared pool is in the same state at the start of each.
 */
final class Cleanup {
  private Cleanup() {}

  /** Decides the fate of each thread. The caller holds the scheduler's lock. */
  static void assignExits(boolean program, Ending how, List<ProgramThread> threads) {
    boolean aborts = program || how instanceof Ending.Hang || how instanceof Ending.Exited;
    if (aborts) {
      Races.pause(true); // Threads unwind without the locks that they were waiting for.
    }
    for (ProgramThread thread : threads) {
      if (thread.status != Status.ENDED) {
        thread.exit = exitOf(thread, program, aborts);
        thread.controlled = false;
      }
    }
  }

  private static Exit exitOf(ProgramThread thread, boolean program, boolean aborts) {
    if (program) {
      return Exit.ABORT;
    } else if (thread.index == 0) {
      return aborts ? Exit.ABORT_WAITS : Exit.NONE;
    } else if (thread.isIdleWorker()) {
      boolean ofExecutor =
          thread.awaitedTask == ProgramThread.Task.QUEUED
              || thread.awaitedTask == ProgramThread.Task.DELAYED;
      return (ofExecutor && thread.id.startsWith(Scheduler.ROOT)) ? Exit.RETIRE : Exit.NONE;
    }
    return aborts ? Exit.ABORT : Exit.NONE;
  }

  /**
   * Marks the threads that must continue, and returns the actions that wake them. A free thread
   * that waits without a deadline stays where it is. The caller holds the scheduler's lock.
   */
  static List<Runnable> prepareWakeUps(Scheduler scheduler) {
    List<Runnable> wakeUps = new ArrayList<>();
    for (ProgramThread thread : scheduler.all()) {
      Status status = thread.status;
      boolean stays =
          thread.exit == Exit.NONE && status.isBlocked() && thread.deadline == ProgramThread.NEVER;
      if (status == Status.STALLED) {
        thread.status = Status.RUNNING;
      } else if (!stays && status != Status.ENDED && status != Status.RUNNING) {
        Object monitor = thread.inWait ? thread.monitor : null;
        thread.status = Status.RUNNING;
        if (thread.exit == Exit.RETIRE) {
          thread.interruptPending = true; // The worker then leaves the queue in an orderly way.
        }
        wakeUps.add(
            new WakeUp(thread, monitor != null && scheduler.isHeldByOther(monitor, thread)));
      }
    }
    return wakeUps;
  }

  /** Waking a thread inside its wait needs its monitor, so this may need a thread of its own. */
  private record WakeUp(ProgramThread thread, boolean mayBlock) implements Runnable {
    @Override
    public void run() {
      if (mayBlock) {
        Thread waker = new Thread(new WakeUp(thread, false), "Redflag wake-up");
        waker.setDaemon(true);
        waker.start();
      } else {
        Handover.grant(thread);
      }
    }
  }
}
