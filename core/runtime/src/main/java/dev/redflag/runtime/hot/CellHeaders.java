package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Keeps the number of an object's cell in HotSpot's mark word.
 *
 * <pre>
 *                  63        42 41   39 38             8 7        0
 *  JDK 17 to 23   |    site    |  lap  |   hash (31)    |   JVM    |
 *
 *                  63        42 41             11 10 9   7 6      0
 *  JDK 24 and 25  |    site    |   hash (31)     |  | lap |  JVM   |
 * </pre>
 *
 * <p>The identity hash is a permutation of the number's low 31 bits, and the lap is the rest. The
 * JVM does not use the bits of the lap and the site, and preserves them with the hash. No lap is 0,
 * so a hash that the JVM gave is never taken for a number. The site is that of the object's first
 * access. Compact headers have no room for it.
 */
final class CellHeaders {
  private static final int HASH_BITS = 31;
  private static final int LAP_MASK = 7;

  /** The lowest number of a cell. */
  static final long FIRST_NUMBER = 1L << HASH_BITS;

  /** The number after the highest one. */
  static final long END_NUMBER = (LAP_MASK + 1L) << HASH_BITS;

  /** Stands for a header that is displaced to where this thread cannot read it safely. */
  static final long UNKNOWN = -1;

  private static final int HASH_SHIFT = Memory.HASH_SHIFT;
  private static final int LAP_SHIFT = HASH_SHIFT == 8 ? 39 : 7;
  private static final int SITE_SHIFT = Epoch.SITE_SHIFT;

  /** The lock bits, and the bit of biased locking. */
  private static final long LOCK_BITS = 7;

  private static final long UNLOCKED = 1;

  /** The last JDK whose use of the spare bits is known. */
  private static final int NEWEST_JDK = 25;

  private static final int SPREAD = 0x9E3779B1;
  private static final int SPREAD_INVERSE = 0x0E8B2F51;

  private static final boolean HAS_SITE = (load(new int[0]) >>> SITE_SHIFT) == 0;

  private static final long TAKEN_BITS =
      ((long) Integer.MAX_VALUE << HASH_SHIFT) | ((long) LAP_MASK << LAP_SHIFT) | LOCK_BITS;

  /** Whether this JVM's headers can hold a number. */
  static final boolean ARE_USABLE = HotSites.ON && probe();

  private CellHeaders() {}

  @ForceInline
  static long load(Object object) {
    return Memory.U.getLong(object, 0L);
  }

  /** Returns true if a header is of an unlocked object without an identity hash. */
  @ForceInline
  static boolean isFree(long header) {
    return (header & TAKEN_BITS) == UNLOCKED;
  }

  /** Returns true if a header is of an unlocked object with a cell number. */
  @ForceInline
  static boolean hasNumber(long header) {
    return (header & LOCK_BITS) == UNLOCKED && lap(header) != 0;
  }

  /** Returns true if an object with a hash has a cell number, as far as this thread can see. */
  static boolean hasNumber(Object object, int hash) {
    long header = find(object, hash);
    return header != UNKNOWN && number(header) >= FIRST_NUMBER;
  }

  /** Returns false for the few numbers whose hash would look like none. */
  @ForceInline
  static boolean isUsable(long number) {
    return (hash(number) & 0x1F_FFF8) != 0;
  }

  /** Gives an object its identity hash as the JVM does, unless its free header has changed. */
  @ForceInline
  static boolean tryNumber(Object object, long header, long number, int site) {
    long numbered =
        header
            | ((long) hash(number) << HASH_SHIFT)
            | ((number >>> HASH_BITS) << LAP_SHIFT)
            | (HAS_SITE ? (long) site << SITE_SHIFT : 0);
    return Memory.U.compareAndSetLong(object, 0L, header, numbered);
  }

  @ForceInline
  private static int hash(long number) {
    int spread = ((int) number * SPREAD) & Integer.MAX_VALUE;
    return spread ^ (spread >>> 16);
  }

  /** Returns the number in a header. It is below {@link #FIRST_NUMBER} if there is none. */
  @ForceInline
  static long number(long header) {
    return number(Memory.hashIn(header), lap(header));
  }

  /** Returns the number that has a hash in a lap. */
  @ForceInline
  static long number(int hash, long lap) {
    return (lap << HASH_BITS) | (((hash ^ (hash >>> 16)) * SPREAD_INVERSE) & Integer.MAX_VALUE);
  }

  @ForceInline
  private static long lap(long header) {
    return (header >>> LAP_SHIFT) & LAP_MASK;
  }

  /** Returns the site in a header with a number, or 0 if headers have no room for it. */
  static int site(long header) {
    return HAS_SITE ? (int) (header >>> SITE_SHIFT) : 0;
  }

  /**
   * Returns the header of an object that has a hash and may be locked, or {@link #UNKNOWN}. A lock
   * can replace the header with the address of a copy, which stays valid only for the lock's owner.
   */
  static long find(Object object, int hash) {
    long header = Memory.U.getLongVolatile(object, 0L);
    if (Memory.hashIn(header) == hash) {
      return header;
    }
    if (header == 0 || !Thread.holdsLock(object)) { // It is 0 while a monitor is inflated.
      return UNKNOWN;
    }
    long copy = Memory.U.getLongVolatile(null, header & ~3L);
    return Memory.hashIn(copy) == hash ? copy : UNKNOWN;
  }

  /** Tests that the JVM takes a number for the identity hash, and keeps it across a lock. */
  private static boolean probe() {
    int[] probe = new int[0];
    long header = load(probe);
    long number = END_NUMBER - 1;
    if (Runtime.version().feature() > NEWEST_JDK
        || Memory.U.addressSize() != Long.BYTES
        || !Memory.HAS_RANDOM_HASHES
        || !isFree(header)
        || !tryNumber(probe, header, number, Epoch.MAX_SITE)) {
      return false;
    }
    synchronized (probe) {
      if (System.identityHashCode(probe) != hash(number)) {
        return false;
      }
      header = find(probe, hash(number));
    }
    return header != UNKNOWN && number(header) == number && number(load(probe)) == number;
  }
}
