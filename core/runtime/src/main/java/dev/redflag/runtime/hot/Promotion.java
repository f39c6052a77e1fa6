package dev.redflag.runtime.hot;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.CollectionWatch;
import dev.redflag.runtime.shadow.EarlierHistory;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.shadow.Sweepable;
import dev.redflag.runtime.shadow.TableShadow;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the history of each {@linkplain YoungCells young object} until the object is dead, or until
 * an access looks it up in its table. The words then move to the new table entry.
 */
final class Promotion extends Sweepable implements EarlierHistory {
  static final Promotion INSTANCE = new Promotion();

  private static final long SWEEPING = Memory.offset(Promotion.class, "sweeping");

  /** The weight up to which the laps are strongly reachable. */
  private static final long LIGHT = Runtime.getRuntime().maxMemory() >> 4;

  /** Keeps light laps from a collector that clears soft references without need. */
  @SuppressWarnings("unused")
  private volatile @Nullable List<List<Lap>> held = noLaps();

  /** The laps of each block. The JVM takes heavy ones, like the tables, if memory runs out. */
  private volatile SoftReference<List<List<Lap>>> laps = new SoftReference<>(held);

  /** The bytes of the laps. A lost update lasts only until the next sweep. */
  private long weight;

  private final CollectionWatch sinceSweep = new CollectionWatch();

  @SuppressWarnings("unused") // through SWEEPING
  private volatile int sweeping;

  /** Guarded by {@link #sweeping}. */
  private int sweeps;

  private Promotion() {}

  private static List<List<Lap>> noLaps() {
    List<List<Lap>> all = new ArrayList<>(CellRing.BLOCKS.length);
    while (all.size() < CellRing.BLOCKS.length) {
      all.add(new ArrayList<>());
    }
    return all;
  }

  /** Returns the laps of a block, with the oldest first. */
  List<Lap> lapsOf(int block) {
    List<List<Lap>> all = laps.get();
    if (all == null) {
      ShadowRoom.taken();
      all = noLaps();
      laps = new SoftReference<>(all);
    }
    return all.get(block);
  }

  /** Notes that the laps have grown by some bytes. */
  void grew(long bytes) {
    ShadowRoom.grew(bytes);
    weight += bytes;
    if (weight > LIGHT) {
      held = null;
    }
  }

  @Override
  public void stay() {
    lapsOf(0);
  }

  @Override
  public void moveTo(TableShadow shadow, Object object) {
    long header = CellHeaders.load(object);
    if (CellHeaders.hasNumber(header)) {
      tryPromote(object, CellHeaders.number(header), shadow);
    } else if (!CellHeaders.isUnlocked(header) && shadow.length() <= YoungCells.MAX_LENGTH) {
      // A lock can hide the bits of the number that the hash does not have.
      long number = CellHeaders.number(shadow.hash(), 1);
      while (number < CellRing.lastNumber() && !tryPromote(object, number, shadow)) {
        number += CellHeaders.FIRST_NUMBER;
      }
    }
  }

  private static boolean tryPromote(Object object, long number, TableShadow shadow) {
    boolean isFound =
        shadow.length() > 0
            && CellRing.blockOf(number).tryPromote(object, number, (long[]) shadow.base(0));
    if (isFound) {
      CellHeaders.tryRemoveNumber(object);
      HotCounts.PROMOTIONS.add();
    }
    return isFound;
  }

  @Override
  public void sweepIfNeeded() {
    if (sinceSweep.hasCollected()) {
      sweep(false);
    }
  }

  @Override
  public void sweepAll() {
    sweep(true);
  }

  private void sweep(boolean includesOldLaps) {
    if (Memory.U.compareAndSetInt(this, SWEEPING, 0, 1)) {
      try {
        sinceSweep.reset();
        sweeps++;
        long left = 0;
        for (CellBlock block : CellRing.BLOCKS) {
          left += block.sweep(includesOldLaps ? 0 : sweeps);
        }
        weight = left;
        held = left > LIGHT ? null : laps.get();
      } finally {
        sweeping = 0;
      }
    }
  }
}
