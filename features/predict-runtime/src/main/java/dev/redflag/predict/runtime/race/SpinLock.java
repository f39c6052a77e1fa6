package dev.redflag.predict.runtime.race;

import dev.redflag.runtime.memory.Memory;
import org.jspecify.annotations.NullMarked;

/** A lock for short sections. It is not reentrant, and is never taken from its holder. */
@NullMarked
public class SpinLock {
  private static final long LOCKED = Memory.offset(SpinLock.class, "locked");

  /** The holder unlocks by storing 0 here, because a call could overflow the stack. */
  public volatile int locked;

  /** Takes the lock. */
  public final void lock() {
    int spins = 0;
    while (locked != 0 || !Memory.U.compareAndSetInt(this, LOCKED, 0, 1)) {
      spins = Memory.spin(spins);
    }
  }
}
