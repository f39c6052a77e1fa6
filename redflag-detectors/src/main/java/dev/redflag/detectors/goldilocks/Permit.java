package dev.redflag.detectors.goldilocks;

import dev.redflag.runtime.lockfree.Memory;

/**
 * The lockset of the accesses that a thread makes between two of its releases: the threads that may
 * access their locations next without a race, and the locks and volatiles that hand the permission
 * on. The paper has a set an access; these are all equal, since a set of one thread grows by a
 * release of that thread alone.
 */
final class Permit {
  private static final long LOCK = Memory.offset(Permit.class, "lock");

  /** Who made the accesses. */
  final GoldilocksThread owner;

  /** The number of the last event before the first of them. */
  private final long begun;

  @SuppressWarnings("unused") // through LOCK
  private volatile int lock;

  /** The members beside the owner; null where there are none. Guarded by the lock. */
  private Members members;

  /** The last event that the members take account of. Guarded by the lock. */
  private SyncEvent position;

  Permit(GoldilocksThread owner, SyncEvent now) {
    this.owner = owner;
    this.begun = now.number;
    this.position = now;
  }

  /**
   * Whether a thread is permitted, by the events up to the present end of the list. The longest
   * walks are cut short: the owner permits whom it has started since, and whom its end permits.
   */
  boolean permits(GoldilocksThread thread) {
    if (thread == owner
        || thread.start != null && thread.start.from == owner && thread.start.number > begun) {
      return true;
    }
    Permit last = owner.last;
    return last != null && last.begun >= begun && last.reaches(thread) || reaches(thread);
  }

  private boolean reaches(GoldilocksThread thread) {
    Memory.lock(this, LOCK);
    try {
      boolean permitted = contains(thread);
      while (!permitted && position.next != null) {
        step();
        permitted = position.to == thread && contains(thread);
      }
      return permitted;
    } finally {
      Memory.unlock(this, LOCK);
    }
  }

  /** Takes account of the events up to the first one of a segment, where not done already. */
  void moveTo(Segment later) {
    Memory.lock(this, LOCK);
    try {
      while (position.number < later.first) {
        step();
      }
    } finally {
      Memory.unlock(this, LOCK);
    }
  }

  private void step() {
    SyncEvent e = position.next;
    if (e.from instanceof Release retracted) {
      if (members != null) {
        members.remove(retracted.to, retracted.number);
      }
    } else if (contains(e.from)) {
      if (members == null) {
        members = new Members();
      }
      members.add(e.to, e.number);
    }
    position = e;
  }

  private boolean contains(Object member) {
    return member == owner || members != null && members.contains(member);
  }
}
