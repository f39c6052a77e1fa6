package dev.redflag.runtime.mode.explore.model;

import dev.redflag.runtime.memory.Memory;

/**
 * The one lock of the explorer's state. It is not reentrant, and its holder never blocks. It is a
 * spin lock, because the carriers of virtual threads take it too, and must not wait for a monitor.
 * Unlike {@link Memory#lock}, it is never taken by force, so a debugger may suspend its holder.
 */
public final class SchedulerLock {
  private static final int[] STATE = new int[1];

  private SchedulerLock() {}

  /** Takes the lock. */
  public static void lock() {
    int spins = 0;
    while (!Memory.U.compareAndSetInt(STATE, Memory.INTS, 0, 1)) {
      spins = Memory.spin(spins);
    }
  }

  /** Releases the lock. */
  public static void unlock() {
    Memory.U.putIntRelease(STATE, Memory.INTS, 0);
  }
}
