package dev.redflag.runtime.thread;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.shadow.TableShadow;
import java.util.Arrays;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * For an array that a thread accesses at scattered indexes, one bit per element that says whether
 * the access repeats one of the current epoch. Like {@link CheckedRanges}, the bits are a cache of
 * the same-epoch rules. They fit the processor's cache where the shadow words do not.
 */
@NullMarked
public final class CheckedElements {
  /*
   * The thread's table is direct-mapped by the array's identity hash, with one bitmap for reads and
   * one for writes. The first word of a bitmap is its epoch, which other threads may clear, and
   * the second is the hash.
   */
  private static final int SLOTS = 32;
  private static final int HEADER = 2;

  /**
   * The shadow words of a shorter array stay in the processor's cache, so its bits pay only in an
   * epoch with {@link #LONG_EPOCH} repetitions. Libraries keep many buffers of up to 32,768
   * elements.
   */
  private static final int MIN_LENGTH = 40_000;

  private static final int LONG_EPOCH = 1 << 18;

  /** The bits of a longer array do not stay in that cache either. */
  private static final int MAX_LENGTH = 1 << 22;

  private CheckedElements() {}

  /**
   * Returns whether an access repeats one of the thread's current epoch. It returns false whenever
   * a search for a range is due, because a range is cheaper still.
   */
  @ForceInline
  public static boolean trySkip(ThreadState t, Object array, int index, boolean write) {
    if (t.checkedElements == null) {
      return false;
    }
    long[] bits = find(t, Memory.peekHash(array) & Integer.MAX_VALUE, write);
    int word = HEADER + (index >>> 6);
    if (bits == null || word >= bits.length || (bits[word] & (1L << index)) == 0) {
      return false;
    }
    return --t.repetitionsUntilSearch >= 0;
  }

  /** Marks an element whose shadow words show a repetition, if its array has a bitmap. */
  @ForceInline
  static void add(ThreadState t, TableShadow shadow, int index, boolean write) {
    long[] bits = find(t, shadow.hash(), write);
    int word = HEADER + (index >>> 6);
    if (bits != null && word < bits.length) {
      bits[word] |= 1L << index;
    }
  }

  /**
   * Gives an array an empty bitmap for the current epoch, unless it has one or does not need one.
   *
   * @return the number of words that were cleared, for which the caller must delay the next call
   */
  static int begin(ThreadState t, TableShadow shadow, boolean write) {
    int length = shadow.length();
    boolean pays = length >= MIN_LENGTH || t.repetitionsInEpoch >= LONG_EPOCH;
    if (!pays || length > MAX_LENGTH || ShadowRoom.isShort()) {
      return 0;
    }
    int hash = shadow.hash();
    if (find(t, hash, write) != null) {
      return 0;
    }
    long[][] table = t.checkedElements;
    if (table == null) {
      table = new long[2 * SLOTS][];
      t.checkedElements = table;
    }
    int words = HEADER + ((length + Long.SIZE - 1) >>> 6);
    long[] bits = table[slot(hash, write)];
    if (bits == null || bits.length != words) {
      bits = new long[words];
      table[slot(hash, write)] = bits;
    } else {
      Arrays.fill(bits, 0);
    }
    bits[1] = hash;
    bits[0] = t.epoch;
    return words;
  }

  /** Drops a thread's bitmaps of an array. Any thread may call this. */
  static void drop(ThreadState t, int hash) {
    long[][] table = t.checkedElements;
    for (int i = slot(hash, false); table != null && i <= slot(hash, true); i++) {
      long[] bits = table[i];
      if (bits != null) {
        Memory.U.putLongVolatile(bits, Memory.LONGS, 0);
      }
    }
  }

  @ForceInline
  private static long @Nullable [] find(ThreadState t, int hash, boolean write) {
    long[][] table = t.checkedElements;
    long[] bits = table == null ? null : table[slot(hash, write)];
    return bits != null && bits[0] == t.epoch && bits[1] == hash ? bits : null;
  }

  @ForceInline
  private static int slot(int hash, boolean write) {
    return 2 * (hash & (SLOTS - 1)) + (write ? 1 : 0);
  }
}
