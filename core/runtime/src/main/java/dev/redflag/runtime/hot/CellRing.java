package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.memory.ShortLock;
import dev.redflag.runtime.thread.HotState;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.ReservedStackAccess;

/**
 * The memory of {@link YoungCells}: a ring of cells of two words. It lies outside the heap, so it
 * costs the collector nothing, and only its used pages are resident.
 *
 * <p>An object has a head, followed by one cell per location with its write word and read word. The
 * head's first word is the object's key:
 *
 * <pre>
 *   63    62        42 41 40                  0
 *  +-----+------------+--+---------------------+
 *  |moved|   thread   |1 | number of the head  |
 *  +-----+------------+--+---------------------+
 * </pre>
 *
 * <p>No epoch has bit 41, and no number is used twice, so a key shows that the cells after it are
 * still the object's. A thread takes its cells from a block that it keeps open, and an open block
 * is never reused.
 */
final class CellRing {
  /** Marks the key of an object whose history has moved to a table entry. */
  static final long MOVED = Long.MIN_VALUE;

  static final int CELL_BYTES = 2 * Long.BYTES;

  private static final int CELLS = 1 << HotSites.LIMITS.cellBits();
  static final int BLOCK = 2_048;
  private static final int BLOCKS = CELLS / BLOCK;

  /** The number of later cells after which an object is no longer young. */
  static final int YOUTH = CELLS / 4;

  private static final long OPEN = Long.MAX_VALUE;

  private static final long FIRST_CELL = CellHeaders.ARE_USABLE ? allocate() : 0;

  /** Whether there are cells in this JVM. */
  static final boolean EXISTS = FIRST_CELL != 0;

  /** Guards the fields below. */
  private static final ShortLock LOCK = new ShortLock();

  /** For each block, the value of {@link #nextStart} from which it may be reused. */
  private static final long[] REUSABLE_AT = new long[EXISTS ? BLOCKS : 0];

  /** The next free cell of each open block whose thread has ended. */
  private static final long[] SPARE = new long[REUSABLE_AT.length];

  private static final long[] EMPTY_BLOCK = new long[EXISTS ? 2 * BLOCK : 0];

  /* These are also read without the lock. A stale value only costs or saves one attempt. */
  private static int spareBlocks;
  private static int openBlocks;
  private static long nextStart = CellHeaders.FIRST_NUMBER;

  private CellRing() {}

  private static long allocate() {
    try {
      return Memory.U.allocateMemory((long) CELLS * CELL_BYTES);
    } catch (OutOfMemoryError e) {
      return 0;
    }
  }

  /** Returns the address of a cell. */
  @ForceInline
  static long address(long number) {
    return FIRST_CELL + (number & (CELLS - 1)) * CELL_BYTES;
  }

  /** Returns the key of an object that a thread has given cells. */
  @ForceInline
  static long key(long number, int thread) {
    return Epoch.at(number | Epoch.SHARED, thread);
  }

  /** Returns the thread in a key. */
  static int owner(long key) {
    return Epoch.site(key & ~MOVED);
  }

  /** Returns the key in the head with a number, or 0 if that cell has been reused. */
  static long findKey(long number) {
    boolean wasCleared = number >= CellHeaders.FIRST_NUMBER && number < nextStart;
    long key = wasCleared ? Memory.U.getLongVolatile(null, address(number)) : 0;
    return (key & Epoch.MASK) == (number | Epoch.SHARED) ? key : 0;
  }

  /** Returns true if a cell's block will not be reused soon. */
  @ForceInline
  static boolean isYoung(long number) {
    return nextStart - number <= YOUTH;
  }

  /** Returns true if a cell is in the thread's open block. */
  @ForceInline
  static boolean isOpen(HotState state, long number) {
    return (number | (BLOCK - 1)) == state.blockEnd - 1;
  }

  /** Returns the number of the first of some empty cells, or 0 if there are none. */
  @ForceInline
  static long take(HotState state, int count) {
    if (state.nextCell + count > state.blockEnd && !tryOpenBlock(state, count)) {
      return 0;
    }
    long first = state.nextCell;
    state.nextCell = first + count;
    return first;
  }

  @DontInline
  private static boolean tryOpenBlock(HotState state, int count) {
    if (state.blockEnd == 0 && spareBlocks == 0 && isExhausted()) {
      return false;
    }
    LOCK.lock();
    try {
      if (state.blockEnd == 0 && spareBlocks > 0) {
        resume(state, SPARE[--spareBlocks]);
        return state.nextCell + count <= state.blockEnd;
      }
      close(state);
      if (isExhausted()) {
        return false;
      }
      open(state);
      return true;
    } finally {
      LOCK.held = 0;
    }
  }

  private static boolean isExhausted() {
    return openBlocks >= BLOCKS / 8 || nextStart >= CellHeaders.END_NUMBER - 2L * CELLS;
  }

  @ReservedStackAccess
  private static void open(HotState state) {
    while (REUSABLE_AT[position(nextStart)] > nextStart) {
      nextStart += BLOCK;
    }
    long start = nextStart;
    Memory.U.copyMemory(EMPTY_BLOCK, Memory.LONGS, null, address(start), BLOCK * CELL_BYTES);
    REUSABLE_AT[position(start)] = OPEN;
    nextStart += BLOCK;
    openBlocks++;
    resume(state, start);
  }

  @ForceInline
  private static void resume(HotState state, long cell) {
    state.nextCell = cell;
    state.blockEnd = (cell | (BLOCK - 1)) + 1;
  }

  private static void close(HotState state) {
    if (state.blockEnd != 0) {
      REUSABLE_AT[position(state.blockEnd - 1)] = nextStart + CELLS - YOUTH;
      openBlocks--;
      state.nextCell = 0;
      state.blockEnd = 0;
    }
  }

  /** Leaves the rest of an ending thread's block to the next thread that needs one. */
  static void giveBack(HotState state) {
    if (state.blockEnd == 0) {
      return;
    }
    LOCK.lock();
    try {
      if (state.nextCell < state.blockEnd) {
        SPARE[spareBlocks++] = state.nextCell;
        state.nextCell = 0;
        state.blockEnd = 0;
      }
      close(state);
    } finally {
      LOCK.held = 0;
    }
  }

  private static int position(long number) {
    return (int) (number & (CELLS - 1)) / BLOCK;
  }

  /** Returns the latest number that was given out and has a hash, or one below the first. */
  static long latestWith(int hash) {
    long number = CellHeaders.number(hash, nextStart / CellHeaders.FIRST_NUMBER);
    return number < nextStart ? number : number - CellHeaders.FIRST_NUMBER;
  }
}
