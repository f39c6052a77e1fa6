package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.memory.ShortLock;
import dev.redflag.runtime.thread.HotState;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.ReservedStackAccess;

/**
 * The memory of {@link YoungCells}: a ring of cells, each with a write word and a read word. It
 * lies outside the heap, so it costs the collector nothing, and only its used pages are resident.
 *
 * <p>A thread takes a block of consecutive numbers at a time, and initializes its cells. When the
 * ring comes round to a block that its thread has closed, each group of its cells is folded into a
 * summary: the latest of their words. The summaries form a second, longer ring. {@link #LOCK}
 * guards the life cycle of the blocks, and the summaries.
 */
final class CellRing {
  /** The word of a cell whose history has moved to a table entry. */
  static final long MOVED = Epoch.LOCKED;

  /** Marks a summary whose group was only read. No epoch has this bit. */
  static final long ONLY_READ = Epoch.SHARED;

  private static final int CELL_BYTES = 2 * Long.BYTES;
  private static final int CELLS = 1 << HotSites.LIMITS.cellBits();
  private static final int BLOCK = Math.min(256, CELLS / 16);
  private static final int BLOCKS = CELLS / BLOCK;
  private static final int GROUP = Math.min(32, BLOCK);
  private static final int SUMMARIES = 1 << 20;

  /** The number of later cells after which the history of a cell ends. */
  static final long HISTORY = (long) SUMMARIES * GROUP;

  private static final long BYTES = (long) CELLS * CELL_BYTES + (long) SUMMARIES * Long.BYTES;
  private static final long FIRST_CELL = CellHeaders.ARE_USABLE ? allocate() : 0;
  private static final long FIRST_SUMMARY = FIRST_CELL + (long) CELLS * CELL_BYTES;

  /** Whether there are cells in this JVM. */
  static final boolean EXISTS = FIRST_CELL != 0;

  /** The first number of the block at each position of the ring, or 0. */
  private static final long[] STARTS = new long[EXISTS ? BLOCKS : 0];

  /** Whether a thread may still initialize cells at that position, which forbids its reuse. */
  private static final boolean[] OPEN = new boolean[STARTS.length];

  static final ShortLock LOCK = new ShortLock();

  /** Changed under the lock. A stale value only costs or saves one attempt. */
  private static int openBlocks;

  private static long nextStart = CellHeaders.FIRST_NUMBER;

  private CellRing() {}

  private static long allocate() {
    try {
      return Memory.U.allocateMemory(BYTES);
    } catch (OutOfMemoryError e) {
      return 0;
    }
  }

  /** Returns the address of a cell's write word. The read word follows it. */
  @ForceInline
  static long address(long number) {
    return FIRST_CELL + (number & (CELLS - 1)) * CELL_BYTES;
  }

  /** Returns true if a number's cell has not been reused. This is a volatile load. */
  @ForceInline
  static boolean holds(long number) {
    return Memory.U.getLongVolatile(STARTS, offset(number)) == (number & -BLOCK);
  }

  @ForceInline
  private static int position(long number) {
    return (int) (number & (CELLS - 1)) / BLOCK;
  }

  @ForceInline
  private static long offset(long number) {
    return Memory.LONGS + (long) position(number) * Long.BYTES;
  }

  /** Returns the number of a cell that only this thread may initialize, or 0 if there is none. */
  @ForceInline
  static long take(ThreadState t) {
    HotState state = t.hot;
    if (state.hasHandedOver) {
      // A later epoch in their summary would hide that the earlier cells were handed over.
      state.hasHandedOver = false;
      state.nextCell = (state.nextCell + GROUP - 1) & -GROUP;
    }
    return state.nextCell < state.blockEnd || tryOpenBlock(t) ? state.nextCell++ : 0;
  }

  @DontInline
  private static boolean tryOpenBlock(ThreadState t) {
    if (t.hot.blockEnd == 0 && isExhausted()) {
      return false;
    }
    LOCK.lock();
    try {
      close(t.hot);
      if (isExhausted()) {
        return false;
      }
      open(t.hot);
      return true;
    } finally {
      LOCK.held = 0;
    }
  }

  private static boolean isExhausted() {
    return openBlocks >= BLOCKS / 2 || nextStart >= CellHeaders.END_NUMBER - CELLS;
  }

  @ReservedStackAccess
  private static void open(HotState state) {
    while (OPEN[position(nextStart)]) {
      nextStart += BLOCK;
    }
    long start = nextStart;
    nextStart += BLOCK;
    long previous = Memory.U.getAndSetLong(STARTS, offset(start), start);
    for (long group = previous; previous != 0 && group < previous + BLOCK; group += GROUP) {
      if (hasSummary(group)) {
        Memory.U.putLong(summaryAddress(group), fold(group));
      }
    }
    for (int i = 0; i < BLOCK * CELL_BYTES; i += Long.BYTES) {
      Memory.U.putLong(address(start) + i, Epoch.NONE);
    }
    OPEN[position(start)] = true;
    openBlocks++;
    state.nextCell = start;
    state.blockEnd = start + BLOCK;
  }

  /** Allows the reuse of the thread's block. */
  static void closeBlock(ThreadState t) {
    if (t.hot.blockEnd != 0) {
      LOCK.lock();
      try {
        close(t.hot);
      } finally {
        LOCK.held = 0;
      }
    }
  }

  private static void close(HotState state) {
    if (state.blockEnd != 0) {
      OPEN[position(state.blockEnd - 1)] = false;
      openBlocks--;
      state.nextCell = 0;
      state.blockEnd = 0;
    }
  }

  /** Returns the latest word of a group, whose cells all belong to one thread. */
  private static long fold(long group) {
    long latest = Epoch.NONE;
    long kind = ONLY_READ;
    for (int i = 0; i < 2 * GROUP; i++) {
      long word = Memory.U.getLong(address(group) + (long) i * Long.BYTES);
      if (Epoch.clock(word) > Epoch.clock(latest)) {
        latest = word;
      }
      if (i % 2 == 0 && Epoch.clock(word) != 0) {
        kind = 0;
      }
    }
    return latest | kind;
  }

  /** Returns true if a number's history has not ended. The caller holds the lock. */
  static boolean hasSummary(long number) {
    return nextStart - (number & -BLOCK) <= HISTORY;
  }

  /** Returns the summary of a reused cell that {@linkplain #hasSummary has one}. */
  static long summary(long number) {
    return Memory.U.getLong(summaryAddress(number));
  }

  private static long summaryAddress(long number) {
    return FIRST_SUMMARY + ((number / GROUP) & (SUMMARIES - 1)) * Long.BYTES;
  }

  /** Returns the latest number that was given out and has a hash, or one below the first. */
  static long latestWith(int hash) {
    long number = CellHeaders.number(hash, nextStart / CellHeaders.FIRST_NUMBER);
    return number < nextStart ? number : number - CellHeaders.FIRST_NUMBER;
  }
}
