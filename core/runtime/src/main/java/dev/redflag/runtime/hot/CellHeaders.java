package dev.redflag.runtime.hot;

import dev.redflag.runtime.memory.Memory;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Keeps the number of an object's cell in HotSpot's mark word.
 *
 * <pre>
 *                    63  49 48  39 38          8 7        0
 *  JDK 17 to 23     |      |  lap |  hash (31)  |   JVM    |
 *
 *                    63  52 51  42 41       11 10         0
 *  JDK 24 and 25    |      |  lap | hash (31) |    JVM     |
 *
 *                    63         42 41       11 10 9   7 6 0
 *  Compact headers  |     JVM     | hash (31) |  | lap |JVM|
 * </pre>
 *
 * <p>The identity hash is a permutation of the number's low 31 bits, and the lap is the rest. The
 * JVM does not use the bits of the lap, and preserves them with the hash. No lap is 0, so a hash
 * that the JVM gave is never taken for a number. The highest lap is no part of a number either. It
 * marks an object of a table whose hash is unique there, so that the header identifies it.
 */
final class CellHeaders {
  private static final int HASH_BITS = 31;
  private static final int HASH_SHIFT = Memory.HASH_SHIFT;
  private static final boolean IS_COMPACT = (load(new int[0]) >>> (HASH_SHIFT + HASH_BITS)) != 0;
  private static final int LAP_SHIFT = IS_COMPACT ? 7 : HASH_SHIFT + HASH_BITS;
  private static final int LAP_MASK = IS_COMPACT ? 7 : 1_023;

  /** The lowest number of a cell. */
  static final long FIRST_NUMBER = 1L << HASH_BITS;

  /** The number after the highest one. */
  static final long END_NUMBER = (long) LAP_MASK << HASH_BITS;

  private static final long LAP_BITS = (long) LAP_MASK << LAP_SHIFT;

  /** The lock bits, and the bit of biased locking. */
  private static final long LOCK_BITS = 7;

  private static final long UNLOCKED = 1;

  /** Counts the collections that an object has survived, under most collectors. */
  private static final long AGE_BITS = 0xF << 3;

  /** The last JDK whose use of the spare bits is known. */
  private static final int NEWEST_JDK = 25;

  private static final int SPREAD = 0x9E3779B1;
  private static final int SPREAD_INVERSE = 0x0E8B2F51;
  private static final int MIX = 0x85EBCA6B;
  private static final int MIX_INVERSE = 0xA5CB9243;

  private static final long TAKEN_BITS =
      ((long) Integer.MAX_VALUE << HASH_SHIFT) | LAP_BITS | AGE_BITS | LOCK_BITS;

  /** Whether this JVM's headers can hold a number. */
  static final boolean ARE_USABLE = HotSites.ON && probe();

  private CellHeaders() {}

  @ForceInline
  static long load(Object object) {
    return Memory.U.getLong(object, 0L);
  }

  /**
   * Returns true if a header is of a new, unlocked object without an identity hash. An object that
   * has survived a collection is likely to outlive its cells.
   */
  @ForceInline
  static boolean isFree(long header) {
    return (header & TAKEN_BITS) == UNLOCKED;
  }

  /** Returns true if a header is of an unlocked object with a cell number. */
  @ForceInline
  static boolean hasNumber(long header) {
    return isUnlocked(header) && lap(header) != 0 && lap(header) != LAP_MASK;
  }

  /** Returns true if a header identifies an unlocked object of a table. */
  @ForceInline
  static boolean isMarked(long header) {
    return (header & (LAP_BITS | LOCK_BITS)) == (LAP_BITS | UNLOCKED);
  }

  /** Marks an unlocked object of a table. No other object there may have its hash. */
  static void tryMark(Object object) {
    long header = load(object);
    if (isUnlocked(header)) {
      Memory.U.compareAndSetLong(object, 0L, header, header | LAP_BITS);
    }
  }

  /** A lock can replace the rest of a header. */
  @ForceInline
  static boolean isUnlocked(long header) {
    return (header & LOCK_BITS) == UNLOCKED;
  }

  /** Returns false for the few numbers whose hash would look like none. */
  @ForceInline
  static boolean isUsable(long number) {
    return (hash(number) & 0x1F_FFF8) != 0;
  }

  /** Gives an object its identity hash as the JVM does, if its header is free. */
  @ForceInline
  static boolean tryNumber(Object object, long number) {
    long header = load(object);
    long numbered =
        header | ((long) hash(number) << HASH_SHIFT) | ((number >>> HASH_BITS) << LAP_SHIFT);
    return isFree(header) && Memory.U.compareAndSetLong(object, 0L, header, numbered);
  }

  /** Removes the lap from an unlocked header, so that hooks no longer look for cells. */
  static void tryRemoveNumber(Object object) {
    long header = load(object);
    if (hasNumber(header)) {
      Memory.U.compareAndSetLong(object, 0L, header, header & ~LAP_BITS);
    }
  }

  /** Numbers often have a constant distance, which must not show in any bits of their hashes. */
  @ForceInline
  static int hash(long number) {
    int spread = ((int) number * SPREAD) & Integer.MAX_VALUE;
    return ((spread ^ (spread >>> 16)) * MIX) & Integer.MAX_VALUE;
  }

  /** Returns the number in a header. It is below {@link #FIRST_NUMBER} if there is none. */
  @ForceInline
  static long number(long header) {
    return number(Memory.hashIn(header), lap(header));
  }

  /** Returns the number that has a hash in a lap. */
  @ForceInline
  static long number(int hash, long lap) {
    int mixed = (hash * MIX_INVERSE) & Integer.MAX_VALUE;
    return (lap << HASH_BITS) | (((mixed ^ (mixed >>> 16)) * SPREAD_INVERSE) & Integer.MAX_VALUE);
  }

  @ForceInline
  private static long lap(long header) {
    return (header >>> LAP_SHIFT) & LAP_MASK;
  }

  /** Tests that the JVM takes a number for the identity hash, and keeps it across a lock. */
  private static boolean probe() {
    int[] probe = new int[0];
    long number = END_NUMBER - 1;
    if (Runtime.version().feature() > NEWEST_JDK
        || Memory.U.addressSize() != Long.BYTES
        || !Memory.HAS_RANDOM_HASHES
        || !tryNumber(probe, number)) {
      return false;
    }
    synchronized (probe) {
      // Asking for the hash here could inflate the monitor, which would hide the header.
      Memory.U.fullFence();
    }
    return System.identityHashCode(probe) == hash(number) && number(load(probe)) == number;
  }
}
