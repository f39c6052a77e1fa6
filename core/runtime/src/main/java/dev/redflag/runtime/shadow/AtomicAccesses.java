package dev.redflag.runtime.shadow;

import dev.redflag.runtime.memory.Memory;

/**
 * The atomic accesses to one location that plain ones are made to as well: by handles in any mode
 * but plain. For each thread the word of its last atomic read and of its last atomic write, in sets
 * as of {@link ReadSets}, which are changed and looked at under the short lock.
 */
public final class AtomicAccesses {
  private static final long LOCK = Memory.offset(AtomicAccesses.class, "lock");
  private static final long[] NONE = {};

  /** Words of atomic reads. */
  public long[] reads = NONE;

  /** Words of atomic writes. */
  public long[] writes = NONE;

  /** Words of the plain accesses at excused sites, which the location's own words must not hold. */
  public long[] excused = NONE;

  /** Words of the atomic accesses at excused sites. */
  public long[] excusedAtomics = NONE;

  @SuppressWarnings("unused") // through LOCK
  private volatile int lock;

  public void lock() {
    Memory.lock(this, LOCK);
  }

  public void unlock() {
    Memory.unlock(this, LOCK);
  }
}
