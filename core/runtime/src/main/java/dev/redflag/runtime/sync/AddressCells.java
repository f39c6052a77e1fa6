package dev.redflag.runtime.sync;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The sync objects of memory outside the heap, by absolute address. {@code Unsafe}, direct buffers
 * and memory segments share them, because all three can reach the same memory.
 *
 * <p>Nothing shows when such memory is freed, so addresses are folded into a table of fixed size.
 * Two addresses that share a sync object can hide a race, but cannot cause a false positive.
 */
@NullMarked
public final class AddressCells {
  private static final int BITS = 16;
  private static final Object MEMORY = new Object();

  private AddressCells() {}

  /** Returns the sync object of an address, or null if it has none and {@code make} is false. */
  public static @Nullable SyncObject of(long address, boolean make) {
    long word = address >>> 2;
    int index = (int) (word ^ (word >>> BITS) ^ (word >>> (2 * BITS))) & ((1 << BITS) - 1);
    return make ? Cells.get(MEMORY, index) : Cells.find(MEMORY, index);
  }
}
