package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.EarlierHistory;
import dev.redflag.runtime.shadow.TableShadow;
import java.util.Arrays;
import jdk.internal.vm.annotation.ReservedStackAccess;

/** Moves the words of a {@linkplain YoungCells young object} into its new table entry. */
final class Promotion implements EarlierHistory {
  @Override
  public void moveTo(TableShadow shadow, Object object) {
    long header = CellHeaders.find(object, shadow.hash());
    if (header == CellHeaders.UNKNOWN) {
      if (CellRing.findKey(CellRing.latestWith(shadow.hash())) == 0) {
        return;
      }
      header = CellHeaders.findBehindLock(object, shadow.hash());
    }
    long number = CellHeaders.number(header);
    if (number < CellHeaders.FIRST_NUMBER) {
      return;
    }
    long key = CellRing.findKey(number);
    if (key == 0 || (shadow.length() > 0 && !tryMove(number, key, (long[]) shadow.base(0)))) {
      HotCounts.FORGOTTEN.add();
    }
  }

  /**
   * The key is marked before the words are read, so the owner notices if it stores a word too late.
   * A moved key is copied again, because an error may have discarded the first table entry.
   *
   * @return false if the cells were reused meanwhile
   */
  @ReservedStackAccess
  private static boolean tryMove(long number, long key, long[] words) {
    long head = CellRing.address(number);
    long moved = key | CellRing.MOVED;
    Memory.U.compareAndSetLong(null, head, key, moved);
    for (int i = 0; i < words.length; i++) {
      long word = Memory.U.getLong(head + CellRing.CELL_BYTES + (long) i * Long.BYTES);
      // A delayed thread can fill an empty word of the object that has taken over its cells.
      words[i] = Epoch.thread(word) == CellRing.owner(key) ? word : Epoch.NONE;
    }
    Memory.U.loadFence();
    if (Memory.U.getLongVolatile(null, head) != moved) {
      Arrays.fill(words, Epoch.NONE);
      return false;
    }
    HotCounts.PROMOTIONS.add();
    return true;
  }
}
