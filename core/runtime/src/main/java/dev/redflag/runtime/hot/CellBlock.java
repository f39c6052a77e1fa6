package dev.redflag.runtime.hot;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.memory.ShortLock;
import dev.redflag.runtime.shadow.PackedWords;
import java.util.List;
import jdk.internal.vm.annotation.ReservedStackAccess;
import org.jspecify.annotations.Nullable;

/** One block of the {@link CellRing}, and the rules for its {@linkplain Lap laps}. */
final class CellBlock {
  private static final long[] EMPTY_CELLS = new long[2 * CellRing.BLOCK];
  private static final int FIRST_CAPACITY = 64;

  /** Guards the laps, and so excludes a promotion from the reuse of the cells. */
  private final ShortLock lock = new ShortLock();

  private final int index;

  /** Whether a thread takes cells from this block. Guarded by the lock of the ring. */
  boolean isOpen;

  /** The lap to which that thread adds its objects. */
  volatile @Nullable Lap open;

  CellBlock(int index) {
    this.index = index;
  }

  /** Packs the words of the objects that still have cells here, and begins a lap on empty cells. */
  @ReservedStackAccess
  void beginLap(long start, PackedWords packer) {
    Lap next = new Lap(start, FIRST_CAPACITY);
    List<Lap> laps = Promotion.INSTANCE.lapsOf(index);
    lock.lock();
    try {
      if (!laps.isEmpty()) {
        Promotion.INSTANCE.grew(laps.get(laps.size() - 1).pack(packer));
      }
      Memory.U.copyMemory(
          EMPTY_CELLS,
          Memory.LONGS,
          null,
          CellRing.address(start),
          (long) EMPTY_CELLS.length * Long.BYTES);
      laps.add(next);
      open = next;
    } finally {
      lock.held = 0;
    }
  }

  /** Ends the addition of objects. */
  void endLap() {
    Lap ended = open;
    open = null;
    Promotion.INSTANCE.grew(ended == null ? 0 : ended.weight());
  }

  /** Copies the words of an object with a number, and returns false if no lap has them. */
  @ReservedStackAccess
  boolean tryPromote(Object object, long number, long[] words) {
    List<Lap> laps = Promotion.INSTANCE.lapsOf(index);
    lock.lock();
    try {
      Lap lap = find(laps, number & -CellRing.BLOCK);
      return lap != null && lap.tryPromote(object, number, words);
    } finally {
      lock.held = 0;
    }
  }

  private static @Nullable Lap find(List<Lap> laps, long start) {
    int low = 0;
    int high = laps.size() - 1;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (laps.get(middle).start < start) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return (low == high && laps.get(low).start == start) ? laps.get(low) : null;
  }

  /**
   * Drops the dead objects of the closed laps, and the laps that are then empty. Returns the weight
   * of the rest.
   */
  @ReservedStackAccess
  @SuppressWarnings("ReferenceEquality")
  long sweep(int sweep) {
    List<Lap> laps = Promotion.INSTANCE.lapsOf(index);
    lock.lock();
    try {
      int kept = 0;
      long weight = 0;
      for (int i = 0; i < laps.size(); i++) {
        Lap lap = laps.get(i);
        boolean isClosed = lap != open;
        Lap swept = isClosed ? lap.swept(sweep) : lap;
        if (!isClosed || swept.size() > 0) {
          laps.set(kept++, swept);
          weight += swept.weight();
        }
      }
      while (laps.size() > kept) {
        laps.remove(laps.size() - 1);
      }
      return weight;
    } finally {
      lock.held = 0;
    }
  }
}
