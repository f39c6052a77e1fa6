package dev.redflag.runtime.shadow;

import dev.redflag.runtime.memory.Memory;
import java.util.Arrays;
import jdk.internal.vm.annotation.ReservedStackAccess;

/** The atomic accesses to the locations of one side, by ordinal; see {@link AtomicAccesses}. */
public final class AtomicLocations {
  private static final long LOCK = Memory.offset(AtomicLocations.class, "lock");

  /** Changed, and replaced by a longer array when too short, under the lock. */
  private volatile AtomicAccesses[] all = {};

  @SuppressWarnings("unused") // through LOCK
  private volatile int lock;

  /** The atomic accesses to a location, or null where there were none. */
  public AtomicAccesses find(int ordinal) {
    AtomicAccesses[] known = all;
    return ordinal < known.length ? known[ordinal] : null;
  }

  /** Returns the first location of a range that has had an atomic access, or the range's end. */
  public int firstIn(int from, int to) {
    AtomicAccesses[] known = all;
    for (int i = from; i < Math.min(to, known.length); i++) {
      if (known[i] != null) {
        return i;
      }
    }
    return to;
  }

  /** The atomic accesses to a location, made now where there are none. */
  public AtomicAccesses get(int ordinal) {
    AtomicAccesses found = find(ordinal);
    return found != null ? found : make(ordinal);
  }

  @ReservedStackAccess
  private AtomicAccesses make(int ordinal) {
    Memory.lock(this, LOCK);
    try {
      AtomicAccesses[] known = all;
      if (ordinal >= known.length) {
        known = Arrays.copyOf(known, Math.max(ordinal + 1, known.length << 1));
      }
      if (known[ordinal] == null) {
        known[ordinal] = new AtomicAccesses();
      }
      all = known; // a volatile write publishes the element
      return known[ordinal];
    } finally {
      Memory.unlock(this, LOCK);
    }
  }
}
