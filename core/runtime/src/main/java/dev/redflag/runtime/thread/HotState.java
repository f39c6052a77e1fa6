package dev.redflag.runtime.thread;

import dev.redflag.runtime.shadow.PackedWords;
import dev.redflag.runtime.shadow.Permit;
import dev.redflag.runtime.shadow.TableShadow;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the rules for hot sites keep per thread. Only the thread itself uses it, unless a field says
 * otherwise.
 */
@NullMarked
public final class HotState {
  /** The size of a thread's cache of permits. The words that it holds fit in 1/64 of the heap. */
  public static final int PERMIT_SLOTS =
      Integer.highestOneBit((int) Math.min(1_024, 1 + (Runtime.getRuntime().maxMemory() >> 20)));

  /** The cache of all threads that have no permit yet. It stays empty. */
  public static final Permit[] NO_PERMITS = noPermits();

  private static final TableShadow[] NO_SHADOWS = {};
  private static final int[] NO_ELEMENTS = {};

  /** The young objects to which the thread has given table entries before its first cells. */
  public int objectsWithoutCells;

  /** The number of the thread's next young cell. */
  public long nextCell;

  /** The number after the thread's block of cells, or 0 if it has no block. */
  public long blockEnd;

  /** The accesses to young objects that pass before one moves to the table. */
  public int usesUntilPromotion;

  /** The shared reads that pass before the thread considers freezing a variable. */
  public int readsUntilFreeze;

  /** The reads of frozen variables that the thread has made without a plane. */
  public int readsWithoutPlane;

  /** One bit per site for which the thread has a pass. Any thread may replace it by no passes. */
  public long[] grantedPasses = ThreadState.EMPTY;

  /** The accesses at hot sites that the thread has made without a table of passes. */
  public int accessesWithoutPasses;

  /** The shadows of the chunks that the thread has created last, in a ring. */
  public @Nullable TableShadow[] freshShadows = NO_SHADOWS;

  /** An element of each of those chunks. */
  public int[] freshElements = NO_ELEMENTS;

  /** The number of chunks that the thread has put into that ring. */
  public int freshChunks;

  /** Counts the accesses to chunks without a permit. An entry also has a part of the hash. */
  public int[] misses = NO_ELEMENTS;

  /** The accesses that the thread has made before it got those counters. */
  public int missesWithoutCounts;

  private @Nullable PackedWords packer;

  HotState() {}

  private static Permit[] noPermits() {
    Permit[] none = new Permit[PERMIT_SLOTS];
    Arrays.fill(none, Permit.NONE);
    return none;
  }

  /** Returns the thread's buffer for packing words. */
  public PackedWords packer() {
    PackedWords buffer = packer != null ? packer : new PackedWords();
    packer = buffer;
    return buffer;
  }
}
