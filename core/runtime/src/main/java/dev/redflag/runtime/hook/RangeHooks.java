package dev.redflag.runtime.hook;

import static dev.redflag.runtime.detector.InstalledFastPath.FAST_PATH;
import static dev.redflag.runtime.hook.AccessChecks.DETECTOR;
import static dev.redflag.runtime.hook.AccessChecks.EPOCHS;
import static dev.redflag.runtime.hook.AccessChecks.ON;
import static dev.redflag.runtime.hook.AccessChecks.WORDS;
import static dev.redflag.runtime.hook.AccessChecks.check;

import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.hot.PermitCache;
import dev.redflag.runtime.hot.Permits;
import dev.redflag.runtime.jdk.objects.locations.StateShadows;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.CheckedRanges;
import dev.redflag.runtime.thread.RacedRanges;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.lang.reflect.Array;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/** What happens at accesses to elements that lie side by side, and are checked together. */
public final class RangeHooks {

  /** A longer range may be a repetition, which needs no store at all. */
  private static final int SHORT = 64;

  private RangeHooks() {}

  /** A read of the elements from {@code from} up to, not including, {@code to}. */
  public static void readRange(Object array, int from, int to, int site) {
    range(array, from, to, site, false);
  }

  /** A write of the elements from {@code from} up to, not including, {@code to}. */
  public static void writeRange(Object array, int from, int to, int site) {
    range(array, from, to, site, true);
  }

  /** Checks an access to a number of elements, unless they do not all lie in an array. */
  @ForceInline
  public static void counted(Object array, int from, int count, int site, boolean write) {
    if (ON
        && array != null
        && array.getClass().isArray()
        && from >= 0
        && count <= Array.getLength(array) - from) {
      run(array, from, from + count, Threads.current(), site, write);
    }
  }

  private static void range(Object array, int from, int to, int site, boolean write) {
    if (ON && array != null && !isSkipped(array) && array.getClass().isArray()) {
      run(array, from, to, Threads.current(), site, write);
    }
  }

  /**
   * Accesses to the elements from {@code from} up to, not including, {@code to}, all made since the
   * thread last synchronized.
   */
  @ForceInline
  public static void run(Object array, int from, int to, ThreadState t, int site, boolean write) {
    if (ON && array != null && from < to && !isSkipped(array)) {
      checkRange(array, from, to, t, site, write);
    }
  }

  /** Returns true if a lone thread skips all accesses to an array. */
  @ForceInline
  public static boolean isSkipped(Object array) {
    return EPOCHS && LoneThread.skips(array);
  }

  @DontInline
  private static void checkRange(
      Object array, int from, int to, ThreadState t, int site, boolean write) {
    try {
      if (HotSites.isEligible(site)
          && to - from <= SHORT
          && PermitCache.tryRecord(t, array, from, to, 1, site, write)) {
        return;
      }
      boolean cached = AccessChecks.skipsRepetitions();
      if (cached && CheckedRanges.contains(t, array, from, to, write)) {
        return;
      }
      if (t.inRuntime || StateShadows.trySkip(t, array)) {
        return;
      }
      ShadowRoom.lookWhereGrown();
      TableShadow shadow = StateShadows.recordOrFind(t, array, from, to, 1, write, site);
      if (shadow == null) {
        return;
      }
      if (!shadow.isKept()) {
        ShadowRoom.leftOut();
        return;
      }
      int end = Math.min(to, shadow.length());
      int begin = Math.max(from, 0);
      boolean raced = cached && shadow.hasRaced;
      long key = raced ? RacedRanges.keyOf(shadow, write) : 0;
      if (raced && RacedRanges.contains(t, key, site, begin, end)) {
        return;
      }
      if (HotSites.isEligible(site) && end - begin <= SHORT) {
        begin = Permits.record(t, shadow, begin, end, 1, site, write);
      }
      if (EPOCHS && afterRedundant(t, shadow, begin, end, write) == end) {
        if (raced) {
          RacedRanges.add(t, key, site, begin, end);
        } else if (begin < end) {
          CheckedRanges.noteRepetition(t, FAST_PATH, shadow, begin, write);
        }
        return;
      }
      int added = t.history.added();
      for (int i = begin; i < end; i++) {
        i = DETECTOR.run(t, shadow, i, end, site, write);
        if (WORDS) {
          i = afterRedundant(t, shadow, i, end, write);
        }
        if (i == end) {
          break;
        }
        if (check(t, shadow, i, site, write)) {
          Races.element(t, array, i, site, write);
        }
      }
      Stacks.noteObject(t, added, array);
      if (raced && AccessChecks.isRecorded(t, site)) {
        RacedRanges.add(t, key, site, begin, end);
      } else if (cached && AccessChecks.isRecorded(t, site)) {
        CheckedRanges.add(t, shadow, begin, end, write);
      }
    } catch (Throwable error) {
      Faults.caught(error);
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
