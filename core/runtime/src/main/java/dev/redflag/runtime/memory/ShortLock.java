package dev.redflag.runtime.memory;

import org.jspecify.annotations.NullMarked;

/**
 * One of {@link Memory}'s short locks, as an object. Release it with {@code held = 0} in a {@code
 * finally} block, because a call there could overflow the stack.
 */
@NullMarked
public final class ShortLock {
  private static final long HELD = Memory.offset(ShortLock.class, "held");

  /** Not 0 while a thread holds the lock. */
  public volatile int held;

  /** Spins until the thread holds the lock. It is not reentrant. */
  public void lock() {
    Memory.lock(this, HELD);
  }
}
