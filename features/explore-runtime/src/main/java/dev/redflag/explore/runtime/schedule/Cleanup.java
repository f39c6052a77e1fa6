package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThread.Exit;
import dev.redflag.explore.runtime.model.ProgramThread.Status;
import dev.redflag.explore.runtime.model.ProgramThread.Task;
import dev.redflag.runtime.race.Races;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Disposes of the threads that are left when a schedule ends. Callers hold the scheduler's lock.
 *
 * <p>The threads of a program are aborted, as they would be by the JVM's exit. Those of a test stay
 * under control, because later schedules may need them, unless the test hangs or leaks them in
 * every schedule. Idle workers that the schedule has started leave their pool, which starts new
 * ones on demand. A shared pool is therefore in the same state at the start of each schedule.
 */
final class Cleanup {
  private Cleanup() {}

  /** Decides the fate of each thread. */
  static void assignExits(
      Settings settings, Ending how, ProgramThread root, List<ProgramThread> threads) {
    boolean aborts = settings.isProgram() || !(how instanceof Ending.Passed);
    for (ProgramThread thread : threads) {
      if (thread.status == Status.ENDED) {
        continue;
      } else if (settings.isProgram()) {
        thread.exit = Exit.ABORT;
      } else if (thread == root) {
        thread.exit = aborts ? Exit.ABORT_WAITS : Exit.NONE;
      } else if (!settings.isSetUp()) {
        thread.exit = exitAfterTest(thread, aborts, settings.leaks());
      }
      thread.controlled = thread != root && thread.exit == Exit.NONE;
      if (thread.exit == Exit.ABORT || thread.exit == Exit.ABORT_WAITS) {
        Races.pause(true); // Threads unwind without the locks that they were waiting for.
      }
    }
  }

  private static Exit exitAfterTest(ProgramThread thread, boolean aborts, Set<String> leaks) {
    Task task = thread.awaitedTask;
    if (thread.isIdleWorker() && task != Task.NONE) {
      return (thread.older || task == Task.FORKED) ? Exit.NONE : Exit.RETIRE;
    } else if (thread.older) {
      return (aborts && thread.steps > 0 && !thread.isIdleWorker()) ? Exit.ABORT : Exit.NONE;
    }
    return (aborts || leaks.contains(thread.id)) ? Exit.ABORT : Exit.NONE;
  }

  /** Marks the threads that leave control as running, and returns the actions that wake them. */
  static List<Runnable> prepareWakeUps(Scheduler scheduler) {
    List<Runnable> wakeUps = new ArrayList<>();
    for (ProgramThread thread : scheduler.all()) {
      if (!thread.controlled && (thread.status == Status.READY || thread.isBlocked())) {
        Object monitor = thread.releasedMonitor();
        thread.status = Status.RUNNING;
        if (thread.exit == Exit.RETIRE) {
          thread.interruptPending = true; // The worker then leaves the queue in an orderly way.
        }
        wakeUps.add(new Grant(thread, monitor != null && scheduler.isHeldByOther(monitor, thread)));
      }
    }
    return wakeUps;
  }

  /** Waking a thread inside its wait needs its monitor, so this may need a thread of its own. */
  private record Grant(ProgramThread thread, boolean mayBlock) implements Runnable {
    @Override
    public void run() {
      if (mayBlock) {
        Thread waker = new Thread(new Grant(thread, false), "Redflag wake-up");
        waker.setDaemon(true);
        waker.start();
      } else {
        Handover.grant(thread);
      }
    }
  }
}
