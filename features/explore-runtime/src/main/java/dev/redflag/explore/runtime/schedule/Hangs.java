package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThread.Status;
import dev.redflag.explore.runtime.model.ProgramThreads;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.explore.runtime.schedule.Ending.Cause;
import dev.redflag.explore.runtime.schedule.Ending.Stuck;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.mode.replay.Rules;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds out who waits for what. Callers hold the scheduler's lock. */
final class Hangs {
  private static final long PARK_BLOCKER = Memory.offset(Thread.class, "parkBlocker");
  private static final String LOCKS = "java.util.concurrent.locks.";
  private static final Class<?> OWNABLE = Memory.jdkClass(LOCKS + "AbstractOwnableSynchronizer");
  private static final long OWNER = Memory.offset(OWNABLE, "exclusiveOwnerThread");

  /** A report shows no more threads than this. */
  private static final int MAX_STACKS = 12;

  private Hangs() {}

  /** Returns the deadlock that a thread completes by starting to wait, if it does. */
  static Ending.@Nullable Hang cycleThrough(ProgramThread start, List<ProgramThread> threads) {
    ProgramThread next = awaitedOwner(start, threads);
    if (next == null) {
      return null;
    }
    List<ProgramThread> cycle = new ArrayList<>();
    for (; next != null && !cycle.contains(next); next = awaitedOwner(next, threads)) {
      cycle.add(next);
    }
    if (next == null || !cycle.contains(start)) {
      return null;
    }
    List<Stuck> stuck = new ArrayList<>();
    for (ProgramThread thread : threads) {
      if (cycle.contains(thread)) {
        stuck.add(withFrames(describe(thread, threads), thread, stuck.size()));
      }
    }
    return new Ending.Hang(Cause.CYCLE, stuck);
  }

  /** Returns the thread whose lock a thread needs, if no timeout or interrupt can end its wait. */
  private static @Nullable ProgramThread awaitedOwner(
      ProgramThread thread, List<ProgramThread> threads) {
    Object monitor = thread.monitor;
    Wait.Resource resource = thread.awaitedResource();
    if (thread.status == Status.READY && monitor != null) {
      return ownerOf(monitor, thread, threads);
    } else if (resource != null) {
      return resource.owner();
    } else if (!thread.awaits(Wait.Kind.PERMIT)
        || thread.deadline() != Wait.NEVER
        || thread.point.subject.endsWith("Interruptibly")) {
      return null;
    }
    Object blocker = blockerOf(thread);
    Thread owner = lockOwner(blocker);
    // Any thread may release a synchronizer that the program has defined.
    boolean reentrant = blocker != null && blocker.getClass().getName().startsWith(LOCKS);
    return (owner != null && reentrant) ? ProgramThreads.find(owner) : null;
  }

  /**
   * Describes the threads of a schedule that cannot finish, without the bystanders.
   *
   * @param runningSince the step after which a thread must have run to count as looping
   */
  static Ending.Hang describe(
      Cause cause, List<ProgramThread> threads, Rules rules, long runningSince) {
    List<Stuck> stuck = new ArrayList<>();
    boolean noCarrier = Carriers.areExhausted(rules.carriers(), threads);
    for (ProgramThread thread : threads) {
      Stuck state =
          describe(thread, threads)
              .using(noCarrier ? Carriers.useOf(thread, threads) : Carriers.Use.NONE);
      boolean periodic = thread.awaitedTask != ProgramThread.Task.NONE;
      boolean bystander = thread.older && thread.steps == 0 && state.owner() == null;
      if (!thread.isIdleWorker() && !periodic && !bystander) {
        boolean loops = thread.lastStep > runningSince;
        stuck.add(
            loops
                ? new Stuck(state.step(), Stuck.Kind.LOOP, null, null, false)
                : withFrames(state, thread, stuck.size()));
      }
    }
    return new Ending.Hang(cause, stuck);
  }

  /** Returns the failure of a test that has returned and has left threads blocked, if it has. */
  static Ending.@Nullable Hang leftBehind(List<ProgramThread> threads, Rules rules) {
    List<Stuck> stuck = new ArrayList<>();
    for (ProgramThread thread : threads) {
      if (thread.isBystander()) {
        continue;
      } else if (thread.deadline() != Wait.NEVER || thread.status == Status.STALLED) {
        return null; // This thread will run again, and may wake the others.
      }
      Stuck state = describe(thread, threads);
      if (state.step().site().project && rules.requiresEndOf(thread.id, thread.thread)) {
        stuck.add(withFrames(state, thread, stuck.size()));
      }
    }
    return stuck.isEmpty() ? null : new Ending.Hang(Cause.LEFT_BEHIND, stuck);
  }

  /** Adds what is lost when the thread is aborted. */
  private static Stuck withFrames(Stuck state, ProgramThread thread, int index) {
    if (index >= MAX_STACKS) {
      return state;
    }
    ThreadState me = Threads.current();
    boolean outer = me.enterRuntime();
    try {
      return new Stuck(
          state.step(),
          state.kind(),
          state.awaited(),
          state.owner(),
          state.ownerEnded(),
          List.of(thread.thread.getStackTrace()),
          thread.lockSites.heldBy(thread),
          state.carrier());
    } finally {
      me.inRuntime = outer;
    }
  }

  private static Stuck describe(ProgramThread thread, List<ProgramThread> threads) {
    Decision step = Decision.pendingIn(thread);
    Object monitor = thread.monitor;
    Wait.Resource resource = thread.awaitedResource();
    if (resource != null) {
      return new Stuck(step, Stuck.Kind.RESOURCE, resource, threadOf(resource.owner()), false);
    } else if (monitor == null) {
      Object blocker = blockerOf(thread);
      Thread owner = lockOwner(blocker);
      boolean ended = owner != null && ProgramThreads.find(owner) == null;
      return new Stuck(step, Stuck.Kind.PARK, blocker, owner, ended);
    } else if (thread.isBlocked()) {
      return new Stuck(step, Stuck.Kind.WAIT, monitor, null, false);
    }
    Thread owner = threadOf(ownerOf(monitor, thread, threads));
    return new Stuck(step, Stuck.Kind.MONITOR, monitor, owner, false);
  }

  private static @Nullable Thread threadOf(@Nullable ProgramThread model) {
    return model == null ? null : model.thread;
  }

  private static @Nullable Object blockerOf(ProgramThread thread) {
    return Memory.U.getReference(thread.thread, PARK_BLOCKER);
  }

  private static @Nullable Thread lockOwner(@Nullable Object blocker) {
    return OWNABLE.isInstance(blocker) ? (Thread) Memory.U.getReference(blocker, OWNER) : null;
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
