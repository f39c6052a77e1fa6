package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.memory.ShortLock;
import dev.redflag.runtime.shadow.PackedWords;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.thread.HotState;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * The memory of {@link YoungCells}: a ring of cells of two words. It lies outside the heap, so it
 * costs the collector nothing, and only its used pages are resident.
 *
 * <p>An object has a head, followed by one cell per location with its write word and read word. The
 * head's second word is the number of locations, and its first word is the object's key:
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
 * is never reused. Before any other is, its {@link CellBlock} packs the words.
 */
final class CellRing {
  /** Marks the key of an object whose words have moved out of its cells. */
  static final long MOVED = Long.MIN_VALUE;

  static final int CELL_BYTES = 2 * Long.BYTES;

  private static final int CELLS = 1 << HotSites.LIMITS.cellBits();
  static final int BLOCK = 2_048;

  private static final long FIRST_CELL = CellHeaders.ARE_USABLE ? allocate() : 0;

  /** Whether there are cells in this JVM. */
  static final boolean EXISTS = FIRST_CELL != 0;

  static final CellBlock[] BLOCKS = createBlocks(EXISTS ? CELLS / BLOCK : 0);

  /** Guards the fields below. */
  private static final ShortLock LOCK = new ShortLock();

  /** The next free cell of each open block whose thread has ended. */
  private static final long[] SPARE = new long[BLOCKS.length];

  /* These are also read without the lock. A stale value only costs or saves one attempt. */
  private static int spareBlocks;
  private static int openBlocks;
  private static volatile long nextStart = CellHeaders.FIRST_NUMBER;

  private CellRing() {}

  private static long allocate() {
    try {
      return Memory.U.allocateMemory((long) CELLS * CELL_BYTES);
    } catch (OutOfMemoryError e) {
      return 0;
    }
  }

  private static CellBlock[] createBlocks(int count) {
    CellBlock[] blocks = new CellBlock[count];
    for (int i = 0; i < count; i++) {
      blocks[i] = new CellBlock(i);
    }
    return blocks;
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

  private static int owner(long head) {
    return Epoch.site(Memory.U.getLong(head) & ~MOVED);
  }

  /** Returns the number of cells after a head. */
  @ForceInline
  static int length(long head) {
    return (int) Memory.U.getLong(head + Long.BYTES);
  }

  /**
   * Copies the words after a head. It leaves out those of other threads, because a delayed thread
   * can fill an empty word of the object that has taken over its cells.
   */
  static void copy(long head, long[] words) {
    int owner = owner(head);
    for (int i = 0; i < words.length; i++) {
      long word = Memory.U.getLong(head + CELL_BYTES + (long) i * Long.BYTES);
      words[i] = Epoch.thread(word) == owner ? word : Epoch.NONE;
    }
  }

  /** Packs the words after a head that {@link #copy} would copy. */
  static void pack(long head, PackedWords packer) {
    packer.add(null, head + CELL_BYTES, length(head), owner(head));
  }

  /** Returns a number above those of all cells so far. */
  static long lastNumber() {
    return nextStart;
  }

  @ForceInline
  static CellBlock blockOf(long number) {
    return BLOCKS[(int) (number & (CELLS - 1)) / BLOCK];
  }

  /** Returns true if a cell is in the thread's open block. */
  @ForceInline
  static boolean isOpen(HotState state, long number) {
    return (number | (BLOCK - 1)) == state.blockEnd - 1;
  }

  /** Notes the object that is about to get a number of the thread's open block. */
  @ForceInline
  static void add(Object object, long number) {
    Lap lap = blockOf(number).open;
    if (lap != null) {
      lap.add(object, number);
    }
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
    if (ShadowRoom.isShort() || (state.blockEnd == 0 && spareBlocks == 0 && isExhausted())) {
      return false;
    }
    long start;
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
      start = claim();
    } finally {
      LOCK.held = 0;
    }
    // After an error here, the block stays open without a user, and its objects keep their cells.
    Promotion.INSTANCE.sweepIfNeeded();
    blockOf(start).beginLap(start, state.packer());
    resume(state, start);
    return true;
  }

  private static boolean isExhausted() {
    return openBlocks >= BLOCKS.length / 2 || nextStart >= CellHeaders.END_NUMBER - 2L * CELLS;
  }

  /** Returns the first number of the next block that is not open, and marks that block as open. */
  private static long claim() {
    long start = nextStart;
    while (blockOf(start).isOpen) {
      start += BLOCK;
    }
    blockOf(start).isOpen = true;
    openBlocks++;
    nextStart = start + BLOCK;
    return start;
  }

  @ForceInline
  private static void resume(HotState state, long cell) {
    state.nextCell = cell;
    state.blockEnd = (cell | (BLOCK - 1)) + 1;
  }

  private static void close(HotState state) {
    if (state.blockEnd != 0) {
      CellBlock block = blockOf(state.blockEnd - 1);
      block.endLap();
      block.isOpen = false;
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
}
