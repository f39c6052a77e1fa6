package dev.redflag.explore.runtime.model;

import dev.redflag.runtime.memory.Memory;
import org.jspecify.annotations.Nullable;

/**
 * The one lock of the explorer's state. It is not reentrant, and its holder never blocks. It is a
 * spin lock, because the carriers of virtual threads take it too, and must not wait for a monitor.
 * Unlike {@link Memory#lock}, it is never taken by force, so a debugger may suspend its holder.
 */
public final class SchedulerLock {
  private static final int[] STATE = new int[1];

  /** Written only by the holder, so a thread never sees itself here by mistake. */
  private static @Nullable Thread holder;

  private SchedulerLock() {}

  /** Returns true if the current thread holds the lock. */
  public static boolean isHeld() {
    return holder == Thread.currentThread();
  }

  /** Takes the lock. */
  public static void lock() {
    int spins = 0;
    while (!Memory.U.compareAndSetInt(STATE, Memory.INTS, 0, 1)) {
      spins = Memory.spin(spins);
    }
    holder = Thread.currentThread();
  }

  /** Releases the lock. */
  public static void unlock() {
    holder = null;
    Memory.U.putIntRelease(STATE, Memory.INTS, 0);
  }
}
