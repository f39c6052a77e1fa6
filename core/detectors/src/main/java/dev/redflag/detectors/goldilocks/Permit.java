package dev.redflag.detectors.goldilocks;

import dev.redflag.runtime.memory.Memory;

/**
 * The lockset of the accesses that a thread makes between two of its releases: the threads that may
 * access their locations next without a race, and the locks and volatiles that hand the permission
 * on. The paper has a set an access; these are all equal, since a set of one thread grows by a
 * release of that thread alone.
 */
final class Permit {

  private static final long USES = Memory.offset(Permit.class, "uses");

  /** Who made the accesses. */
  final GoldilocksThread owner;

  /** The number of the last event before the first of them. */
  private final long begun;

  /** The members beside the owner; null where there are none. Guarded by the monitor. */
  private Members members;

  /** The last event that the members take account of. Guarded by the monitor. */
  private SyncEvent position;

  /** How many accesses that locations remember have it. No verdict depends on that. */
  private volatile int uses;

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
        || thread.start != null && thread.start.from == owner.mark && thread.start.number > begun) {
      return true;
    }
    Permit last = owner.last;
    return last != null && last.begun >= begun && last.reaches(thread.mark) || reaches(thread.mark);
  }

  /** Not under a short lock, which is taken from who holds it for as long as a walk may last. */
  private synchronized boolean reaches(Object thread) {
    boolean permitted = contains(thread);
    while (!permitted && position.next != null) {
      step();
      permitted = position.to == thread && contains(thread);
    }
    return permitted;
  }

  /** A location has one permit in the place of another; either may be null. */
  static void replace(Permit old, Permit by) {
    if (old != by && old != null) {
      Memory.U.getAndAddInt(old, USES, -1);
    }
    if (old != by && by != null) {
      Memory.U.getAndAddInt(by, USES, 1);
    }
  }

  /** Whether a location has the permit, or may get it. The collector tells that too late. */
  boolean isUsed() {
    return owner.permit == this || uses > 0;
  }

  /** Takes account of the events up to the first one of a segment, where not done already. */
  synchronized void moveTo(Segment later) {
    while (position.number < later.first) {
      step();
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
    return member == owner.mark || members != null && members.contains(member);
  }
}
