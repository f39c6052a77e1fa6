package dev.redflag.runtime.mode.explore.schedule;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.mode.explore.model.ProgramThread;
import dev.redflag.runtime.mode.explore.model.ProgramThread.Status;
import dev.redflag.runtime.mode.explore.model.ProgramThreads;
import dev.redflag.runtime.mode.explore.schedule.Ending.Blocked;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds out who waits for what. */
final class Hangs {
  private static final long PARK_BLOCKER = Memory.offset(Thread.class, "parkBlocker");
  private static final Class<?> OWNABLE =
      Memory.jdkClass("java.util.concurrent.locks.AbstractOwnableSynchronizer");
  private static final long OWNER = Memory.offset(OWNABLE, "exclusiveOwnerThread");

  private Hangs() {}

  /** Describes the threads of a schedule in which none can run. Idle workers are left out. */
  static Ending.Hang describe(List<ProgramThread> threads) {
    List<Blocked> blocked = new ArrayList<>();
    for (ProgramThread thread : threads) {
      if (!thread.isIdleWorker()) {
        blocked.add(describe(thread, threads));
      }
    }
    return new Ending.Hang(blocked);
  }

  private static Blocked describe(ProgramThread thread, List<ProgramThread> threads) {
    Object monitor = thread.monitor;
    if (monitor == null) {
      Object blocker = Memory.U.getReference(thread.thread, PARK_BLOCKER);
      Thread owner =
          OWNABLE.isInstance(blocker) ? (Thread) Memory.U.getReference(blocker, OWNER) : null;
      boolean ended = owner != null && ProgramThreads.find(owner) == null;
      return new Blocked(thread.id, thread.point, Blocked.Kind.PARK, blocker, owner, ended);
    } else if (thread.status == Status.WAITING) {
      return new Blocked(thread.id, thread.point, Blocked.Kind.WAIT, monitor, null, false);
    }
    ProgramThread owner = ownerOf(monitor, thread, threads);
    return new Blocked(
        thread.id,
        thread.point,
        Blocked.Kind.MONITOR,
        monitor,
        owner == null ? null : owner.thread,
        false);
  }

  /** Returns the thread, other than the one that asks, that holds a monitor. */
  static @Nullable ProgramThread ownerOf(
      Object monitor, ProgramThread asking, List<ProgramThread> threads) {
    for (int i = 0; i < threads.size(); i++) {
      ProgramThread thread = threads.get(i);
      if (thread != asking && thread.owns(monitor)) {
        return thread;
      }
    }
    return null;
  }
}
