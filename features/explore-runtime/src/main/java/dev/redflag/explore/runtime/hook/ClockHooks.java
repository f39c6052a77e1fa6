package dev.redflag.explore.runtime.hook;

import dev.redflag.explore.runtime.model.Dice;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThreads;
import dev.redflag.explore.runtime.schedule.Progress;
import dev.redflag.explore.runtime.schedule.Scheduler;
import dev.redflag.explore.runtime.schedule.Turns;
import dev.redflag.explore.runtime.schedule.VirtualClock;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.misc.VM;
import org.jspecify.annotations.Nullable;

/** The clocks and the random seeds, which a replay must reproduce. */
public final class ClockHooks {
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private ClockHooks() {}

  /** Replaces {@code System.nanoTime}. */
  public static long nanoTime(boolean byJdk) {
    VirtualClock clock = clock();
    if (clock != null) {
      return read(clock, byJdk);
    }
    return Threads.current().inRuntime ? System.nanoTime() : VirtualClock.freeNanos();
  }

  /** Replaces {@code System.currentTimeMillis}. */
  public static long currentTimeMillis(boolean byJdk) {
    return epochNanos(byJdk) / VirtualClock.NANOS_PER_MILLI;
  }

  /** Replaces {@code VM.getNanoTimeAdjustment}, the source of {@code Instant.now}. */
  public static long nanosSince(long epochSecond) {
    return epochNanos(false) - epochSecond * NANOS_PER_SECOND;
  }

  private static long epochNanos(boolean byJdk) {
    VirtualClock clock = clock();
    if (clock != null) {
      return clock.toEpochNanos(read(clock, byJdk));
    } else if (Threads.current().inRuntime || Turns.active() == null) {
      long second = System.currentTimeMillis() / 1_000;
      return second * NANOS_PER_SECOND + VM.getNanoTimeAdjustment(second);
    }
    return VirtualClock.freeEpochNanos();
  }

  /** Returns the clock of the current thread if it has a model, even while it is being aborted. */
  private static @Nullable VirtualClock clock() {
    ProgramThread me = ProgramThreads.current();
    boolean modelled = me != null && (PointHooks.isControlled(me) || !me.isInRuntime());
    Scheduler scheduler = modelled ? Turns.active() : null;
    return scheduler == null ? null : scheduler.clock();
  }

  private static long read(VirtualClock clock, boolean byJdk) {
    if (!byJdk) {
      Progress.count();
    }
    return clock.read(byJdk);
  }

  /** Replaces the seed of a {@code Random} that the program has not seeded. */
  public static long seed(long real) {
    ProgramThread me = PointHooks.controlled();
    return me == null ? real : next(me);
  }

  /** Replaces {@code Math.random}. */
  public static double random() {
    ProgramThread me = PointHooks.controlled();
    return me == null ? Math.random() : Dice.toFraction(next(me));
  }

  /** Replaces the id of the current thread where the JDK derives random numbers from it. */
  public static long threadId(long real) {
    ProgramThread me = PointHooks.controlled();
    return me == null ? real : me.index + 1;
  }

  /** Runs before the program draws a number from a generator that the schedule has seeded. */
  public static void onRandomNumber() {
    Scheduler scheduler = Turns.schedulerOf(PointHooks.controlled());
    if (scheduler != null) {
      Progress.count();
      scheduler.referee().onRandomNumber();
    }
  }

  private static long next(ProgramThread me) {
    me.random += Dice.GAMMA;
    return Dice.mix(me.random);
  }
}
