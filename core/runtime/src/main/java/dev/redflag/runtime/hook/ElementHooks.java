package dev.redflag.runtime.hook;

import static dev.redflag.runtime.detector.InstalledFastPath.FAST_PATH;
import static dev.redflag.runtime.hook.AccessChecks.ON;
import static dev.redflag.runtime.hook.AccessChecks.WORDS;
import static dev.redflag.runtime.hook.AccessChecks.check;

import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.hot.WholeArrays;
import dev.redflag.runtime.jdk.objects.locations.StateShadows;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Moment;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.race.Values;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.site.SiteHeat;
import dev.redflag.runtime.thread.CheckedElements;
import dev.redflag.runtime.thread.CheckedRanges;
import dev.redflag.runtime.thread.RacedRanges;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * The hooks of single array elements. They try the thread's {@link CheckedRanges} and {@link
 * CheckedElements}, then the element's shadow words, and then the detector.
 */
public final class ElementHooks {
  private ElementHooks() {}

  /** Checks an array load. */
  @ForceInline
  public static void readArray(Object array, int index, int site) {
    if (ON) {
      readArray(array, index, site, Threads.current());
    }
  }

  /** Checks an array load, given the thread's state. */
  @DontInline
  public static void readArray(Object array, int index, int site, ThreadState t) {
    if (needsCheck(array, index, 0, t, false)) { // Only a constant site has a cheap heat.
      readArrayInline(array, index, site, t);
    }
  }

  /** Checks an array load, with the test of the checked range compiled into the caller. */
  @ForceInline
  public static void readArrayInline(Object array, int index, int site, ThreadState t) {
    if (needsCheck(array, index, SiteHeat.get(site), t, false)) {
      readElement(array, index, site, t);
    }
  }

  @DontInline
  private static void readElement(Object array, int index, int site, ThreadState t) {
    if (HotSites.isHot(site) && tryRecordCoarsely(array, index, site, t, false)) {
      return;
    }
    if (AccessChecks.skipsRepetitions() && CheckedElements.trySkip(t, array, index, false)) {
      return;
    }
    TableShadow shadow = cachedShadow(array, t);
    if (shadow == null || !FAST_PATH.isRedundantRead(t, shadow, index)) {
      checkFound(array, shadow, index, t, site, Moment.READ);
    } else if (AccessChecks.skipsRepetitions()) {
      noteRepetition(t, shadow, index, false);
    }
  }

  /** Checks an array store. */
  @ForceInline
  public static void writeArray(Object array, int index, int site) {
    if (ON) {
      writeArray(array, index, site, Threads.current());
    }
  }

  /** Checks an array store, given the thread's state. */
  @DontInline
  public static void writeArray(Object array, int index, int site, ThreadState t) {
    if (needsCheck(array, index, 0, t, true)) {
      writeArrayInline(array, index, site, t);
    }
  }

  /** Checks an array store, with the test of the checked range compiled into the caller. */
  @ForceInline
  public static void writeArrayInline(Object array, int index, int site, ThreadState t) {
    if (needsCheck(array, index, SiteHeat.get(site), t, true)) {
      writeElement(array, index, site, t);
    }
  }

  @DontInline
  private static void writeElement(Object array, int index, int site, ThreadState t) {
    if (HotSites.isHot(site) && tryRecordCoarsely(array, index, site, t, true)) {
      return;
    }
    if (AccessChecks.skipsRepetitions() && CheckedElements.trySkip(t, array, index, true)) {
      return;
    }
    TableShadow shadow = cachedShadow(array, t);
    if (shadow == null || !FAST_PATH.isRedundantWrite(t, shadow, index)) {
      checkFound(array, shadow, index, t, site, Moment.BEFORE_WRITE);
    } else if (AccessChecks.skipsRepetitions()) {
      noteRepetition(t, shadow, index, true);
    }
  }

  /** A shortcut to the rules for hot sites, which {@link #checkFound} would reach too. */
  @ForceInline
  private static boolean tryRecordCoarsely(
      Object array, int index, int site, ThreadState t, boolean write) {
    try {
      return LoneThread.isFarOff(t) && WholeArrays.tryRecordCached(t, array, index, site, write);
    } catch (Throwable error) {
      Faults.caught("access to an array element", error);
      return true;
    }
  }

  @ForceInline
  private static void noteRepetition(ThreadState t, TableShadow shadow, int index, boolean write) {
    try {
      CheckedRanges.noteRepetition(t, FAST_PATH, shadow, index, write);
    } catch (Throwable error) {
      Faults.caught("access to an array element", error);
    }
  }

  @ForceInline
  private static boolean needsCheck(
      Object array, int index, int heat, ThreadState t, boolean write) {
    return ON
        && array != null
        && !(AccessChecks.EPOCHS && LoneThread.skips(t, array))
        && !(AccessChecks.skipsRepetitions()
            && CheckedRanges.contains(t, array, index, write, heat));
  }

  @ForceInline
  private static TableShadow cachedShadow(Object array, ThreadState t) {
    return WORDS || AccessChecks.skipsRepetitions() ? t.arrays.cached(array) : null;
  }

  /**
   * Checks an access to an element.
   *
   * @param found the array's shadow; null where it is still to be found
   */
  @DontInline
  private static void checkFound(
      Object array, TableShadow found, int index, ThreadState t, int site, Moment moment) {
    try {
      if (!StateShadows.trySkip(t, array) && !FAST_PATH.ignores(site, moment.writes())) {
        TableShadow shadow =
            WholeArrays.recordOrFind(t, array, found, index, index + 1, site, moment.writes());
        if (shadow == null) {
          return;
        }
        // The callers do not find a large shadow, because the thread holds it only softly.
        if (found == null
            && AccessChecks.skipsRepetitions()
            && FAST_PATH.isRedundantAccess(t, shadow, index, moment.writes())) {
          noteRepetition(t, shadow, index, moment.writes());
        } else {
          checkNow(array, shadow, index, t, site, moment);
        }
      }
    } catch (Throwable error) {
      Faults.caught("access to an array element", error);
    }
  }

  @ForceInline
  private static void checkNow(
      Object array, TableShadow found, int index, ThreadState t, int site, Moment moment) {
    if (!t.inRuntime && !FAST_PATH.tryRecordOwnElement(t, found, index, site, moment.writes())) {
      checkInFull(array, found, index, t, site, moment);
    }
  }

  @DontInline
  private static void checkInFull(
      Object array, TableShadow found, int index, ThreadState t, int site, Moment moment) {
    TableShadow shadow = found.isStale() ? t.arrays.shadowOf(array) : found;
    boolean within = index >= 0 && index < shadow.length(); // else the access is about to fail
    if (!within || t.inRuntime) {
      return;
    }
    if (AccessChecks.EPOCHS && shadow.hasRaced) {
      checkRaced(array, shadow, index, t, site, moment);
    } else {
      checkAndReport(array, shadow, index, t, site, moment);
    }
  }

  @DontInline
  private static void checkRaced(
      Object array, TableShadow shadow, int index, ThreadState t, int site, Moment moment) {
    long key = RacedRanges.keyOf(shadow, moment.writes());
    if (!RacedRanges.contains(t, key, site, index, index + 1)) {
      checkAndReport(array, shadow, index, t, site, moment);
      if (AccessChecks.isRecorded(t, site)) {
        RacedRanges.add(t, key, site, index, index + 1);
      }
    }
  }

  @ForceInline
  private static void checkAndReport(
      Object array, TableShadow shadow, int index, ThreadState t, int site, Moment moment) {
    int added = t.history.added();
    if (check(t, shadow, index, site, moment.writes())) {
      Races.element(t, array, index, site, moment);
    }
    Values.note(t, added, array, index, site, moment);
  }
}
