package dev.redflag.explore.runtime.hook;

import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.Points;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThreads;
import dev.redflag.explore.runtime.model.SchedulerLock;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.explore.runtime.schedule.Initializers;
import dev.redflag.explore.runtime.schedule.Scheduler;
import dev.redflag.explore.runtime.schedule.Turns;
import org.jspecify.annotations.Nullable;

/** The start and the end of class initializers, and the uses of classes that wait for them. */
public final class InitializerHooks {
  private InitializerHooks() {}

  /**
   * Runs before an instruction that initializes the classes of a {@linkplain Initializers chain}.
   *
   * @param text the point at which the thread is shown if it must wait; null in a library
   */
  public static void onUse(String chain, @Nullable String text) {
    ProgramThread me = Initializers.mayBlock(chain) ? PointHooks.controlled() : null;
    while (me != null && me.controlled) {
      Initializers.Claim claim = blockIfClaimed(me, chain, text);
      if (claim == null) {
        Initializers.mayBlock(chain); // Other threads have used classes meanwhile.
        return;
      }
      try {
        WaitHooks.finish(me);
      } finally {
        release(me, claim.name());
      }
    }
  }

  private static Initializers.@Nullable Claim blockIfClaimed(
      ProgramThread me, String chain, @Nullable String text) {
    Point point = text == null ? me.point : Points.of(text); // This may take the lock itself.
    SchedulerLock.lock();
    try {
      Scheduler scheduler = Turns.schedulerOf(me);
      Initializers.Claim claim = scheduler == null ? null : Initializers.use(me, chain);
      if (scheduler != null && claim != null) {
        me.point = point;
        scheduler.block(me, new Wait(Wait.Kind.RESOURCE, claim, Wait.NEVER));
      }
      return claim;
    } finally {
      SchedulerLock.unlock();
    }
  }

  /**
   * Runs at the start of an initializer. The thread is not preempted in the rest of it.
   *
   * @param text the point at which other threads may run first, if there is one
   */
  public static void onBegin(String name, @Nullable String text) {
    ProgramThread me = PointHooks.controlled();
    if (me == null) {
      return;
    }
    boolean alone;
    SchedulerLock.lock();
    try {
      Scheduler scheduler = Turns.schedulerOf(me);
      alone = scheduler == null || scheduler.living().size() == 1;
      Initializers.begin(me, name);
      if (scheduler != null) {
        scheduler.referee().initializers.begin(me.id, name);
      }
    } finally {
      SchedulerLock.unlock();
    }
    if (text != null && !alone) {
      PointHooks.step(me, Points.of(text), null, null);
    }
  }

  /** Runs at the end of an initializer. */
  public static void onEnd(String name) {
    ProgramThread me = ProgramThreads.current();
    if (me != null) {
      SchedulerLock.lock();
      try {
        Scheduler scheduler = Turns.schedulerOf(me);
        if (scheduler != null) {
          scheduler.referee().initializers.end(me.id);
        }
        Initializers.release(me, name);
      } finally {
        SchedulerLock.unlock();
      }
    }
  }

  private static void release(ProgramThread me, String name) {
    SchedulerLock.lock();
    try {
      Initializers.release(me, name);
    } finally {
      SchedulerLock.unlock();
    }
  }
}
