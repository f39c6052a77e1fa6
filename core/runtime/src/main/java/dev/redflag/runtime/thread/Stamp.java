package dev.redflag.runtime.thread;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.sync.SyncObject;

/** A stamp of a {@code StampedLock} that {@link HeldReads} are made under. Owned by the thread. */
public final class Stamp {
  /** The lock that gave it. */
  public final SyncObject lock;

  /** What the program has; 0 where a writer held the lock. */
  public final long value;

  /**
   * The site in a method that is still to look at it, perhaps several times; 0 if none is known.
   */
  public int keeper;

  /** Whether reads are still made under it. */
  public boolean isOpen = true;

  /** Whether its end is known: it was looked at, or is handed to nobody by its keeper. */
  public boolean isFollowed;

  /** How many of the reads that are held were made before it was last found valid. */
  public int validated;

  /** The stamp that the thread took before; null where there is none. */
  public Stamp outer;

  Stamp(SyncObject lock, long value, Stamp outer) {
    this.lock = lock;
    this.value = value;
    this.outer = outer;
  }

  /** Whether no writer has taken the lock up to now. */
  boolean isStillValid() {
    Object owner = lock.get();
    if (!State.OWNER.isInstance(owner)) {
      return true;
    }
    Memory.U.loadFence();
    return ((Memory.U.getLongVolatile(owner, State.OFFSET) ^ value) & ~State.READERS) == 0;
  }

  /** Where a lock keeps what its stamps are made of: all but the count of readers. */
  private static final class State {
    static final Class<?> OWNER = Memory.jdkClass("java.util.concurrent.locks.StampedLock");
    static final long OFFSET = Memory.U.objectFieldOffset(OWNER, "state");
    static final long READERS = 127;
  }
}
