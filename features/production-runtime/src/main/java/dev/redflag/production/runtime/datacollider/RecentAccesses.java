package dev.redflag.production.runtime.datacollider;

import dev.redflag.runtime.memory.Memory;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers the latest read and write of some variables, to recognize near misses as TSVD does (Li
 * et al., SOSP 2019). It knows objects only by their identity hashes, and is used without
 * synchronization: a collision or a torn entry costs a pause, and never causes a finding.
 */
@NullMarked
final class RecentAccesses {

  private static final int SLOT_BITS = 12;
  private static final long THREAD_ID = Memory.offset(Thread.class, "tid");

  /** One access. Its fields are overwritten by later ones. */
  private static final class Entry {
    int variable;
    int site;
    long thread;
    long time;

    /** Whether the thread held the monitor of the object that it accessed. */
    boolean locked;
  }

  /** The read of each slot, followed by its write. */
  private final Entry[] entries = new Entry[2 << SLOT_BITS];

  RecentAccesses() {
    for (int i = 0; i < entries.length; i++) {
      entries[i] = new Entry();
    }
  }

  /**
   * Records an access of the current thread.
   *
   * @param member distinguishes the variables of one object
   * @param window how old a conflicting access may be, in nanoseconds
   * @return the site of a conflicting access by another thread, or 0 if there is none
   */
  int record(Object holder, int member, boolean write, int site, long now, long window) {
    int variable = System.identityHashCode(holder) + 31 * member;
    int slot = 2 * ((variable * 0x9E3779B9) >>> (Integer.SIZE - SLOT_BITS));
    long thread = Memory.U.getLong(Thread.currentThread(), THREAD_ID);
    int other = 0;
    boolean locked = mayBeLocked(holder) && Thread.holdsLock(holder);
    for (int i = write ? slot : slot + 1; i <= slot + 1; i++) {
      Entry earlier = entries[i];
      if (earlier.variable == variable
          && earlier.thread != thread
          && now - earlier.time <= window) {
        other = (locked && earlier.locked) ? other : earlier.site;
      }
    }
    Entry own = entries[write ? slot + 1 : slot];
    own.variable = variable;
    own.site = site;
    own.thread = thread;
    own.time = now;
    own.locked = locked;
    return other;
  }

  /** Reads the lock bits of the object's header, which is much cheaper than asking the JVM. */
  private static boolean mayBeLocked(Object object) {
    return (Memory.U.getLong(object, 0L) & 3) != 1;
  }
}
