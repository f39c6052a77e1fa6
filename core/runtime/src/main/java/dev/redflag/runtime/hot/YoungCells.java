package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.shadow.ShadowTable;
import dev.redflag.runtime.shadow.Sweeper;
import dev.redflag.runtime.thread.HotState;
import dev.redflag.runtime.thread.ThreadState;
import java.lang.reflect.Array;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Rule 3: a short array or a JDK object that is first accessed at a hot or warm site keeps its
 * shadow words in the {@link CellRing} instead of a table entry. An object without an identity hash
 * has no history, so that access cannot race. The cells serve that one thread at such sites, until
 * the ring reuses them. Any other access looks the object up in its table, and {@link Promotion}
 * then moves the words there.
 */
public final class YoungCells {
  /** The table entry of a longer array costs little in comparison with its words. */
  static final int MAX_LENGTH = 512;

  /** The objects that a thread gives table entries first. Short-lived threads never use cells. */
  private static final int DELAY = HotSites.LIMITS.period() - 1;

  /**
   * One in this many accesses moves its array to the table and gets a permit for it. So the arrays
   * that are used most get there first, and the cost is shared by the accesses before.
   */
  private static final int PROMOTION_PERIOD = 8 * HotSites.LIMITS.period();

  /** Whether this run uses the rule. */
  public static final boolean ON = CellRing.EXISTS;

  static {
    if (ON) {
      ShadowTable.inheritFrom(Promotion.INSTANCE);
      Sweeper.add(Promotion.INSTANCE);
    }
  }

  private YoungCells() {}

  /** Returns true if an object may be young. Otherwise it has no history outside its table. */
  @ForceInline
  public static boolean mayHaveCells(Object object) {
    return ON && CellHeaders.hasNumber(CellHeaders.load(object));
  }

  /**
   * Counts a slow path of a site, and returns true if the access may use cells. At a warm site, one
   * that gets a stack trace goes to the table, which also notes the value. So does one now and
   * then, because the project's inlined checks and long ranges are cheaper there.
   */
  @ForceInline
  public static boolean admits(ThreadState t, int site, int locations) {
    return HotSites.use(site)
        || (HotSites.isWarm(site)
            && Stacks.isUnwanted(t, site)
            && !isPromotionDue(t, site, locations));
  }

  @ForceInline
  private static boolean isPromotionDue(ThreadState t, int site, int locations) {
    t.hot.usesUntilPromotion -= locations;
    if (t.hot.usesUntilPromotion >= 0) {
      return false;
    }
    t.hot.usesUntilPromotion = PROMOTION_PERIOD + (site & 7); // A fixed period could miss an array.
    return true;
  }

  /** Completes an access to a young object of the thread: a repetition, or one at a hot site. */
  @ForceInline
  public static boolean tryUpdate(
      ThreadState t, Object object, int location, int site, boolean write) {
    long number = ownNumber(t, CellHeaders.load(object));
    long head = CellRing.address(number);
    if (number == 0 || location < 0 || location >= CellRing.length(head)) {
      return false;
    }
    if (isPromotionDue(t, site, 1) && tryPromote(t, object)) {
      return false;
    }
    long cell = head + (location + 1L) * CellRing.CELL_BYTES;
    return isRepetition(t, cell, write)
        || (Passes.has(t, site)
            && !t.inRuntime
            && tryReplace(t, word(cell, write), site)
            && isStillOwn(t, number));
  }

  /** Records an admitted access to the structure of a JDK object, if it is or can be young. */
  @DontInline
  public static boolean tryRecordStructure(ThreadState t, Object object, int site, boolean write) {
    return tryRecord(t, object, 1, 0, 1, 1, site, write);
  }

  /**
   * Records admitted accesses to the elements {@code first}, {@code first + stride} and so on
   * before {@code end}, if their array is or can be young.
   */
  @DontInline
  public static boolean tryRecordElements(
      ThreadState t, Object array, int first, int end, int stride, int site, boolean write) {
    int length = Array.getLength(array);
    return length <= MAX_LENGTH
        && first >= 0
        && tryRecord(
            t,
            array,
            length,
            first,
            Math.min(end, length),
            Math.min(stride, MAX_LENGTH),
            site,
            write);
  }

  @ForceInline
  private static boolean tryRecord(
      ThreadState t,
      Object object,
      int length,
      int from,
      int to,
      int step,
      int site,
      boolean write) {
    if (!ON || t.heldReads != null || t.inRuntime) {
      return false;
    }
    long header = CellHeaders.load(object);
    if (CellHeaders.isFree(header)) {
      return tryCreate(t, object, length, from, to, step, site, write);
    }
    long number = ownNumber(t, header);
    return number != 0 && tryUpdateRange(t, number, from, to, step, site, write);
  }

  @DontInline
  private static boolean tryPromote(ThreadState t, Object object) {
    if (t.inRuntime || !object.getClass().isArray() || ShadowRoom.isShort()) {
      return false;
    }
    Permits.grant(t, t.arrays.shadowOf(object), 0, true);
    return true;
  }

  /** Returns true if the thread has written a young JDK object in its present epoch. */
  public static boolean isWrittenNow(ThreadState t, Object object) {
    long number = ON ? ownNumber(t, CellHeaders.load(object)) : 0;
    return number != 0 && isRepetition(t, CellRing.address(number) + CellRing.CELL_BYTES, true);
  }

  /** Returns the number in a header if the object is young and the thread's own, or else 0. */
  @ForceInline
  private static long ownNumber(ThreadState t, long header) {
    long number = CellHeaders.number(header);
    boolean isOwn =
        CellHeaders.hasNumber(header)
            && Memory.U.getLong(CellRing.address(number)) == CellRing.key(number, t.number);
    return isOwn ? number : 0;
  }

  @DontInline
  private static boolean tryCreate(
      ThreadState t,
      Object object,
      int length,
      int from,
      int to,
      int step,
      int site,
      boolean write) {
    HotState state = t.hot;
    if (state.objectsWithoutCells < DELAY) {
      state.objectsWithoutCells++;
      return false;
    }
    boolean mayCreate = length > 0 && !t.sharesNumber;
    long number = mayCreate ? CellRing.take(state, length + 1) : 0;
    if (number == 0 || !CellHeaders.isUsable(number)) {
      return false;
    }
    long head = CellRing.address(number);
    long now = Epoch.at(t.useEpoch(), site);
    Memory.U.putLong(head, CellRing.key(number, t.number));
    Memory.U.putLong(head + Long.BYTES, length);
    for (int i = from; i < to; i += step) {
      Memory.U.putLong(word(head + (i + 1L) * CellRing.CELL_BYTES, write), now);
    }
    CellRing.add(object, number);
    if (!CellHeaders.tryNumber(object, number)) {
      return false;
    }
    HotCounts.YOUNG_OBJECTS.add();

    Passes.remember(t, number, site);
    return true;
  }

  private static boolean tryUpdateRange(
      ThreadState t, long number, int from, int to, int step, int site, boolean write) {
    boolean isOpen = CellRing.isOpen(t.hot, number);
    boolean hasChanged = false;
    for (int i = from; i < to; i += step) {
      long cell = CellRing.address(number) + (i + 1L) * CellRing.CELL_BYTES;
      if (!isRepetition(t, cell, write)) {
        hasChanged = true;
        if (isOpen) {
          Memory.U.putLong(word(cell, write), Epoch.at(t.useEpoch(), site));
        } else if (!tryReplace(t, word(cell, write), site)) {
          return false;
        }
      }
    }
    if (hasChanged && isOpen) {
      Memory.U.fullFence();
    }
    return !hasChanged || confirm(t, number, site);
  }

  @ForceInline
  private static long word(long cell, boolean write) {
    return write ? cell : cell + Long.BYTES;
  }

  /** FastTrack's same-epoch rules. */
  @ForceInline
  private static boolean isRepetition(ThreadState t, long cell, boolean write) {
    return t.isPresent(Memory.U.getLong(cell))
        || (!write && t.isPresent(Memory.U.getLong(cell + Long.BYTES)));
  }

  /** Never replaces another thread's word, which the cell may hold if this thread was delayed. */
  @ForceInline
  private static boolean tryReplace(ThreadState t, long address, int site) {
    long previous = Memory.U.getLong(address);
    return OwnerStores.isOwn(t, previous)
        && Memory.U.compareAndSetLong(null, address, previous, Epoch.at(t.useEpoch(), site));
  }

  @ForceInline
  private static boolean confirm(ThreadState t, long number, int site) {
    if (!isStillOwn(t, number)) {
      return false;
    }
    Passes.remember(t, number, site);
    return true;
  }

  /** Follows a fence. Returns false if a promotion may have missed the new words. */
  @ForceInline
  private static boolean isStillOwn(ThreadState t, long number) {
    return Memory.U.getLongVolatile(null, CellRing.address(number))
        == CellRing.key(number, t.number);
  }
}
