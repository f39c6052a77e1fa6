package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.Dice;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.runtime.memory.Memory;

/** Seeds {@code ThreadLocalRandom}, which also decides where pools and adders put things. */
final class LocalRandom {
  private static final long SEED = Memory.offset(Thread.class, "threadLocalRandomSeed");
  private static final long PROBE = Memory.offset(Thread.class, "threadLocalRandomProbe");
  private static final long SECONDARY =
      Memory.offset(Thread.class, "threadLocalRandomSecondarySeed");

  private LocalRandom() {}

  /** Seeds the generator of a thread that is not running, or of the current one. */
  static void seed(ProgramThread thread) {
    long seed = Dice.mix(~thread.random);
    Memory.U.putLong(thread.thread, SEED, seed);
    Memory.U.putInt(thread.thread, PROBE, (int) seed | (1 << 30)); // 0 means uninitialized
    Memory.U.putInt(thread.thread, SECONDARY, (int) (seed >>> 32) | (1 << 30));
  }
}
