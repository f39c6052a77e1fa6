package dev.redflag.runtime.mode.explore.hook;

import dev.redflag.runtime.mode.explore.model.Dice;
import dev.redflag.runtime.mode.explore.model.ProgramThread;
import dev.redflag.runtime.mode.explore.schedule.Scheduler;
import dev.redflag.runtime.mode.explore.schedule.Turns;
import dev.redflag.runtime.mode.explore.schedule.VirtualClock;
import jdk.internal.misc.VM;

/** The clocks and the random seeds, which a replay must reproduce. */
public final class ClockHooks {
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private ClockHooks() {}

  /** Replaces {@code System.nanoTime}. */
  public static long nanoTime(boolean byJdk) {
    Scheduler scheduler = Turns.schedulerOf(PointHooks.controlled());
    return scheduler == null ? VirtualClock.freeNanos() : scheduler.clock().read(byJdk);
  }

  /** Replaces {@code System.currentTimeMillis}. */
  public static long currentTimeMillis(boolean byJdk) {
    Scheduler scheduler = Turns.schedulerOf(PointHooks.controlled());
    if (scheduler == null) {
      return VirtualClock.freeMillis();
    }
    VirtualClock clock = scheduler.clock();
    return clock.toEpochNanos(clock.read(byJdk)) / VirtualClock.NANOS_PER_MILLI;
  }

  /** Returns the nanoseconds since 1970, rounded down to whole milliseconds. */
  static long epochNanos() {
    return currentTimeMillis(true) * VirtualClock.NANOS_PER_MILLI;
  }

  /** Replaces {@code VM.getNanoTimeAdjustment}, the source of {@code Instant.now}. */
  public static long nanosSince(long epochSecond) {
    Scheduler scheduler = Turns.schedulerOf(PointHooks.controlled());
    if (scheduler == null) {
      return VM.getNanoTimeAdjustment(epochSecond) + VirtualClock.offsetNanos();
    }
    VirtualClock clock = scheduler.clock();
    return clock.toEpochNanos(clock.read(false)) - epochSecond * NANOS_PER_SECOND;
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

  private static long next(ProgramThread me) {
    me.random += Dice.GAMMA;
    return Dice.mix(me.random);
  }
}
