package dev.redflag.runtime.hook;

import static dev.redflag.runtime.detector.InstalledFastPath.FAST_PATH;
import static dev.redflag.runtime.hook.AccessChecks.DETECTOR;
import static dev.redflag.runtime.hook.AccessChecks.EPOCHS;
import static dev.redflag.runtime.hook.AccessChecks.ON;
import static dev.redflag.runtime.hook.AccessChecks.WORDS;
import static dev.redflag.runtime.hook.AccessChecks.check;

import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Moment;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.shadow.Footprints;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.site.SitePatterns;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/** What happens at accesses to elements that lie side by side, and are checked together. */
public final class RangeHooks {
  /** What stands for a stretch of code in which nothing is put off. */
  private static final int[] NOTHING_PUT_OFF = {0};

  private RangeHooks() {}

  // ---- elements accessed one after the other in code that cannot synchronize --------------------

  /**
   * At the start of a method that cannot synchronize, and whose accesses may be put off, if the
   * thread has used the class of that number before.
   *
   * @return where 0 is written in the place of the call of {@link #quietEnds}, if that overflows
   */
  @ForceInline
  public static int[] quietBegins(ThreadState t, int used) {
    return EPOCHS ? begin(t, used) : NOTHING_PUT_OFF;
  }

  @DontInline
  private static int[] begin(ThreadState t, int used) {
    try {
      if (t.footprints == null) {
        t.footprints = new Footprints();
      }
      boolean known = used == 0 || ClassInitHooks.isKnownUse(t, used);
      return t.footprints.begin(t.epoch, known && !t.hasToldPresent() ? t.clock : null);
    } catch (Throwable error) {
      Faults.caught("start of a method", error);
      return NOTHING_PUT_OFF;
    }
  }

  /** Where such a method is left. */
  @ForceInline
  public static void quietEnds(ThreadState t) {
    if (EPOCHS && t.footprints != null && t.footprints.end()) {
      enterAll(t);
    }
  }

  /** After many turns of a loop of such a method, which need not end. */
  @DontInline
  public static void quietGoesOn(ThreadState t) {
    if (EPOCHS && t.footprints != null && t.footprints.isOpen()) {
      enterAll(t);
    }
  }

  @DontInline
  private static void enterAll(ThreadState t) {
    try {
      Footprints footprints = t.footprints;
      if (!isUnchanged(footprints, t)) {
        footprints.drop();
        return;
      }
      for (int i = 0; i < footprints.size(); i++) {
        enterRange(t, i);
      }
      footprints.empty();
    } catch (Throwable error) {
      Faults.caught("accesses to array elements", error);
    }
  }

  /** Whether the thread has neither learned nor told anything since the stretch began. */
  private static boolean isUnchanged(Footprints footprints, ThreadState t) {
    return footprints.isOf(t.epoch, t.clock) && !t.hasToldPresent();
  }

  /** Whether an access is put off until its range ends: it need not be checked now. */
  static boolean isPutOff(Object array, int index, ThreadState t, int site, Moment moment) {
    return EPOCHS
        && t.footprints != null
        && t.footprints.isOpen()
        && putOff(array, index, t, site, moment.writes());
  }

  private static boolean putOff(Object array, int index, ThreadState t, int site, boolean write) {
    Footprints footprints = t.footprints;
    if (t.inRuntime || t.heldReads != null || array == null || Stacks.isWanted(site)) {
      return false;
    }
    if (!isUnchanged(footprints, t)) {
      footprints.drop();
      return false;
    }
    int number = footprints.find(array, index, write);
    if (number >= 0) {
      if (footprints.range(number).add(index, site)) {
        return true;
      }
      enterRange(t, number); // accessed again, for which the fast path is made
      footprints.follows(array, index, write);
      return false;
    }
    if (!footprints.follows(array, index, write)) {
      return false;
    }
    number = footprints.room(write);
    enterRange(t, number);
    footprints.range(number).begin(array, index, site);
    t.epochUsed = true; // as if it were entered: the epoch ends with the next release
    return true;
  }

  /** Enters what was put off of one range, and takes it out. */
  @DontInline
  private static void enterRange(ThreadState t, int number) {
    Footprints.Range range = t.footprints.range(number);
    boolean write = t.footprints.isWritten(number);
    Object array = range.take();
    if (array == null) {
      return;
    }
    boolean late = t.reportsLate;
    t.reportsLate = true;
    try {
      boolean isShort = range.to() - range.from() < SitePatterns.PERIOD;
      int site = isShort ? 0 : SitePatterns.number(range.sites());
      if (site != 0) {
        run(array, range.from(), range.to(), t, site, write);
        return;
      }
      for (int i = range.from(); i < range.to(); i++) {
        run(array, i, i + 1, t, range.sites()[i & SitePatterns.PERIOD - 1], write);
      }
    } finally {
      t.reportsLate = late;
    }
  }

  // ---- ranges -----------------------------------------------------------------------------------

  /** A read of the elements from {@code from} up to, not including, {@code to}. */
  public static void readRange(Object array, int from, int to, int site) {
    range(array, from, to, site, false);
  }

  /** A write of the elements from {@code from} up to, not including, {@code to}. */
  public static void writeRange(Object array, int from, int to, int site) {
    range(array, from, to, site, true);
  }

  private static void range(Object array, int from, int to, int site, boolean write) {
    if (ON && array != null && array.getClass().isArray()) {
      run(array, from, to, Threads.current(), site, write);
    }
  }

  /**
   * Accesses to the elements from {@code from} up to, not including, {@code to}, all made since the
   * thread last synchronized.
   *
   * @param site that of all, or the number of a pattern, see {@link SitePatterns}
   */
  @ForceInline
  public static void run(Object array, int from, int to, ThreadState t, int site, boolean write) {
    if (ON && array != null && from < to) {
      checkRange(array, from, to, t, site, write);
    }
  }

  @DontInline
  private static void checkRange(
      Object array, int from, int to, ThreadState t, int site, boolean write) {
    try {
      if (t.inRuntime || t.needsNoRecord(array)) {
        return;
      }
      ShadowRoom.lookWhereGrown();
      TableShadow shadow = t.arrays.shadowOf(array);
      if (!shadow.isKept()) {
        ShadowRoom.leftOut();
        return;
      }
      int end = Math.min(to, shadow.length());
      int begin = Math.max(from, 0);
      if (EPOCHS
          && end - begin < TableShadow.SHORT_RANGE
          && afterRedundant(t, shadow, begin, end, write) == end) {
        return;
      }
      boolean cached = EPOCHS || DETECTOR.ignoresRepeatedRanges();
      if (cached && t.ranges.has(shadow, begin, end, t.epoch, write)) {
        return;
      }
      for (int i = begin; i < end; i++) {
        if (WORDS) {
          i = DETECTOR.run(t, shadow, i, end, site, write);
          i = afterRedundant(t, shadow, i, end, write);
          if (i == end) {
            break;
          }
        }
        int of = SitePatterns.at(site, i);
        if (check(t, shadow, i, of, write)) {
          Races.element(t, array, i, of, write);
        }
      }
      if (cached && t.heldReads == null) {
        t.ranges.keep(shadow, begin, end, t.epoch, write);
      }
    } catch (Throwable error) {
      Faults.caught("access to a range of an array", error);
    }
  }

  /** The first location from {@code from} on whose access is not redundant; {@code end} if none. */
  private static int afterRedundant(
      ThreadState t, TableShadow shadow, int from, int end, boolean write) {
    int i = from;
    while (i < end) {
      long[] words = shadow.words(i);
      if (words == null) {
        return i;
      }
      int chunkEnd = Math.min(end, (i | TableShadow.CHUNK - 1) + 1);
      for (; i < chunkEnd; i++) {
        int w = TableShadow.wordIndex(i);
        boolean redundant =
            write
                ? FAST_PATH.isRedundantWrite(t, words[w], words[w + 1])
                : FAST_PATH.isRedundantRead(t, words[w], words[w + 1]);
        if (!redundant) {
          return i;
        }
      }
    }
    return end;
  }
}
