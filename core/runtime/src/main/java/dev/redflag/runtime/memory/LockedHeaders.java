package dev.redflag.runtime.memory;

import org.jspecify.annotations.NullMarked;

/**
 * Reads the header of an object that the current thread has locked. Up to JDK 22, HotSpot moves the
 * header into the locking frame, and leaves its address in the object.
 */
@NullMarked
public final class LockedHeaders {
  private static final long LOCK_BITS = 3;
  private static final long THIN_LOCK = 0;
  private static final long UNLOCKED = 1;

  /** True if a thin lock leaves the identity hash in the object. */
  private static final boolean STAYS_IN_PLACE = probe();

  private LockedHeaders() {}

  /** Returns true only if an object whose monitor the thread holds certainly has no hash. */
  public static boolean hasNoHash(Object locked) {
    long header = Memory.U.getLongVolatile(locked, 0L);
    if (!Memory.HAS_RANDOM_HASHES || (header & LOCK_BITS) != THIN_LOCK) {
      return false;
    }
    if (STAYS_IN_PLACE) {
      return Memory.hashIn(header) == 0;
    }
    if (header == 0) {
      return false; // Another thread is inflating the monitor.
    }
    long displaced = Memory.U.getLongVolatile(null, header);
    return (displaced & LOCK_BITS) == UNLOCKED
        && Memory.hashIn(displaced) == 0
        && Memory.U.getLongVolatile(locked, 0L) == header; // Deoptimization can move the frame.
  }

  private static boolean probe() {
    Object probe = new Object();
    int hash = System.identityHashCode(probe);
    synchronized (probe) {
      return Memory.hashIn(Memory.U.getLongVolatile(probe, 0L)) == hash;
    }
  }
}
