package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.EarlierHistory;
import dev.redflag.runtime.shadow.Footprint;
import dev.redflag.runtime.shadow.Footprint.Kind;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.sync.SyncTable;
import jdk.internal.vm.annotation.ReservedStackAccess;

/** Moves the history of a {@linkplain YoungCells young object} into its new table entry. */
final class Promotion implements EarlierHistory {
  @Override
  public void moveTo(TableShadow shadow, Object object) {
    long header = CellHeaders.find(object, shadow.hash());
    long number = CellHeaders.number(header);
    if (header == CellHeaders.UNKNOWN ? wasEntered(object) : number < CellHeaders.FIRST_NUMBER) {
      return;
    }
    if (shadow.holds() == TableShadow.Holds.STATE) {
      shadow.base(0); // Nothing may fail after the words have left the cell.
    }
    CellRing.LOCK.lock();
    try {
      if (header == CellHeaders.UNKNOWN) {
        copyPossibleCell(shadow);
      } else if (CellRing.holds(number)) {
        moveCell(shadow, CellRing.address(number));
      } else {
        inheritSummary(shadow, number, CellHeaders.site(header));
      }
    } finally {
      CellRing.LOCK.held = 0;
    }
  }

  /** Returns true if {@link YoungCells#onFirstEnter} has found that an object has no cell. */
  private static boolean wasEntered(Object object) {
    SyncObject monitor = SyncTable.MONITORS.find(object);
    return monitor != null && monitor.hash() != 0 && monitor.wasEntered;
  }

  @ReservedStackAccess
  private static void moveCell(TableShadow shadow, long cell) {
    long w = orNone(Memory.U.getAndSetLong(null, cell, CellRing.MOVED));
    long r = orNone(Memory.U.getAndSetLong(null, cell + Long.BYTES, CellRing.MOVED));
    HotCounts.PROMOTIONS.add();
    if (shadow.holds() != TableShadow.Holds.STATE) {
      inherit(shadow, Kind.ELEMENTS, w, r);
      return;
    }
    long[] words = (long[]) shadow.base(0);
    words[0] = w;
    words[1] = r;
    inherit(shadow, Kind.PENDING_VALUES, Epoch.NONE, r);
  }

  private static void inheritSummary(TableShadow shadow, long number, int firstSite) {
    if (!CellRing.hasSummary(number)) {
      HotCounts.FORGOTTEN.add();
      return;
    }
    HotCounts.OUTLIVED.add();
    long summary = CellRing.summary(number);
    long word = summary & ~CellRing.ONLY_READ;
    boolean isRead = word != summary;
    if (firstSite != 0) {
      word = Epoch.at(word & Epoch.MASK, firstSite);
    }
    inherit(shadow, Kind.OBJECTS, isRead ? Epoch.NONE : orNone(word), orNone(word));
  }

  /**
   * Handles an object whose lap is hidden by a lock that no hook has seen, so that its hash may or
   * may not be a number. The cell stays as it is, because it may belong to another object.
   */
  private static void copyPossibleCell(TableShadow shadow) {
    long number = CellRing.latestWith(shadow.hash());
    if (number < CellHeaders.FIRST_NUMBER) {
      return;
    }
    if (CellRing.holds(number)) {
      long cell = CellRing.address(number);
      long w = Memory.U.getLongVolatile(null, cell);
      long r = Memory.U.getLongVolatile(null, cell + Long.BYTES);
      inherit(shadow, Kind.OBJECTS, orNone(w), orNone(r));
    } else if (CellRing.hasSummary(number)) {
      inheritSummary(shadow, number, 0);
    }
  }

  private static void inherit(TableShadow shadow, Kind kind, long w, long r) {
    // The write covers an earlier read, unless that is needed for the values of a map.
    boolean isArray = shadow.holds() != TableShadow.Holds.STATE;
    long read = isArray && Epoch.clock(r) <= Epoch.clock(w) ? Epoch.NONE : r;
    shadow.inherit(
        Footprint.ofAny(kind, w, shadow.length()), Footprint.ofAny(kind, read, shadow.length()));
  }

  /** Empty and moved words have the clock 0. */
  private static long orNone(long word) {
    return Epoch.clock(word) == 0 ? Epoch.NONE : word;
  }
}
