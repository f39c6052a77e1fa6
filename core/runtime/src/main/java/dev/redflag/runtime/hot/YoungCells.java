package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.ShadowTable;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.CheckedRanges;
import dev.redflag.runtime.thread.ThreadState;
import java.lang.reflect.Array;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Rule 2: an array or JDK object that is first accessed at a hot site gets a cell with two words
 * instead of a table entry. An object without an identity hash has no history, so that access
 * cannot race. The cell serves one thread at hot sites, at first for one phase. Any other access
 * looks the object up in its table, and {@link Promotion} then moves the history there.
 */
public final class YoungCells {
  /** Threads often divide a longer array, and its table entry costs little in comparison. */
  private static final int MAX_LENGTH = 1_024;

  /** Whether this run uses the rule. */
  public static final boolean ON = CellRing.EXISTS;

  static {
    if (ON) {
      ShadowTable.inheritFrom(new Promotion());
    }
  }

  private YoungCells() {}

  /** Records an access at a hot site to any elements of an array, if it is or can be young. */
  @ForceInline
  static boolean tryRecordArray(ThreadState t, Object array, int site, boolean write) {
    if (!ON || Array.getLength(array) > MAX_LENGTH || !tryRecord(t, array, site, write)) {
      return false;
    }
    int hash = Memory.peekHash(array);
    CheckedRanges.addCoarse(t, hash, 0, Integer.MAX_VALUE, false); // A write covers later reads.
    if (write) {
      CheckedRanges.addCoarse(t, hash, 0, Integer.MAX_VALUE, true);
    }
    return true;
  }

  /** Records an access at a hot site to the structure of a JDK object, if it is or can be young. */
  @DontInline
  public static boolean tryRecord(ThreadState t, Object object, int site, boolean write) {
    if (!ON || t.heldReads != null || t.inRuntime) {
      return false;
    }
    long header = CellHeaders.load(object);
    return CellHeaders.isFree(header)
        ? tryCreate(t, object, header, site, write)
        : CellHeaders.hasNumber(header)
            && tryUpdate(t, object, CellHeaders.number(header), site, write);
  }

  /**
   * Ends an object's time in its cell, because it is used as a monitor. A lock can hide the header
   * from other threads, so a later {@link Promotion} might not find the cell. The caller holds the
   * monitor, which no thread has entered with this sync object before.
   */
  public static void onFirstEnter(Object monitor, SyncObject entry) {
    if (ON && entry.hash() != 0 && CellHeaders.hasNumber(monitor, entry.hash())) {
      (monitor.getClass().isArray() ? ShadowTable.ARRAYS : ShadowTable.STATES).get(monitor);
    }
  }

  /** Returns true if the thread has written a young object in its present epoch. */
  public static boolean isWrittenNow(ThreadState t, Object object) {
    long header = CellHeaders.load(object);
    if (!ON || !CellHeaders.hasNumber(header)) {
      return false;
    }
    long number = CellHeaders.number(header);
    return CellRing.holds(number) && t.isPresent(Memory.U.getLong(CellRing.address(number)));
  }

  private static boolean tryCreate(
      ThreadState t, Object object, long header, int site, boolean write) {
    long number = CellRing.take(t);
    if (number == 0 || !CellHeaders.isUsable(number)) {
      return false;
    }
    long cell = CellRing.address(number);
    long now = Epoch.at(t.useEpoch(), site);
    // The empty word names the thread, so that a delayed update cannot succeed in a reused cell.
    long empty = Epoch.of(t.number, 0);
    Memory.U.putLong(cell, write ? now : empty);
    Memory.U.putLong(cell + Long.BYTES, write ? empty : now);
    if (!CellHeaders.tryNumber(object, header, number, site)) {
      return false;
    }
    HotCounts.YOUNG_OBJECTS.add();
    Passes.remember(t, site);
    return true;
  }

  private static boolean tryUpdate(
      ThreadState t, Object object, long number, int site, boolean write) {
    if (!CellRing.holds(number)) {
      return false;
    }
    long cell = CellRing.address(number);
    long w = Memory.U.getLong(cell);
    long r = Memory.U.getLong(cell + Long.BYTES);
    long latest = Epoch.clock(w) > Epoch.clock(r) ? w : r;
    if (w == CellRing.MOVED || r == CellRing.MOVED || !mayContinue(t, object, latest, site)) {
      return false;
    }
    if (t.isPresent(w) || (!write && t.isPresent(r))) {
      return true;
    }
    long now = Epoch.at(t.useEpoch(), site);
    boolean isReplaced =
        Memory.U.compareAndSetLong(null, write ? cell : cell + Long.BYTES, write ? w : r, now);
    if (!isReplaced || !CellRing.holds(number)) { // The summary may lack the new word.
      return false;
    }
    Passes.remember(t, site);
    return true;
  }

  /** Threads do not divide a JDK object, so news of another thread does not matter for it. */
  @ForceInline
  private static boolean mayContinue(ThreadState t, Object object, long latest, int site) {
    return t.hot.isOfPhase(latest, t.epoch)
        || (t.hot.isSinceHandOver(latest, t.epoch) && !object.getClass().isArray())
        || (Epoch.thread(latest) == t.number && !t.isOfOther(latest) && HotSites.tryRevisit(site));
  }
}
