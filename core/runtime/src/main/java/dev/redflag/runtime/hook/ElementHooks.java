package dev.redflag.runtime.hook;

import static dev.redflag.runtime.detector.InstalledFastPath.FAST_PATH;
import static dev.redflag.runtime.hook.AccessChecks.ON;
import static dev.redflag.runtime.hook.AccessChecks.WORDS;
import static dev.redflag.runtime.hook.AccessChecks.check;

import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.jdk.objects.locations.StateShadows;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Moment;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.race.Values;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.CheckedElements;
import dev.redflag.runtime.thread.CheckedRanges;
import dev.redflag.runtime.thread.RacedRanges;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/** The hooks of single array elements, which ask for a checked range first. */
public final class ElementHooks {
  private ElementHooks() {}

  /** Checks an array load. */
  @ForceInline
  public static void readArray(Object array, int index, int site) {
    if (ON) {
      readArrayOutlined(array, index, site, Threads.current());
    }
  }

  /** Checks an array load, with only the test for a lone thread compiled into the caller. */
  @ForceInline
  public static void readArray(Object array, int index, int site, ThreadState t) {
    if (ON && !(AccessChecks.EPOCHS && t.ignoresHistory())) {
      readArrayOutlined(array, index, site, t);
    }
  }

  @DontInline
  private static void readArrayOutlined(Object array, int index, int site, ThreadState t) {
    readArrayInline(array, index, site, t);
  }

  /** Checks an array load, with the test of the checked range compiled into the caller. */
  @ForceInline
  public static void readArrayInline(Object array, int index, int site, ThreadState t) {
    if (needsCheck(array, index, t, false)) {
      readElement(array, index, site, t);
    }
  }

  @DontInline
  private static void readElement(Object array, int index, int site, ThreadState t) {
    checkElement(array, index, site, t, Moment.READ, false);
  }

  /** Checks an array store. */
  @ForceInline
  public static void writeArray(Object array, int index, int site) {
    if (ON) {
      writeArrayOutlined(array, index, site, Threads.current());
    }
  }

  /** Checks an array store, with only the test for a lone thread compiled into the caller. */
  @ForceInline
  public static void writeArray(Object array, int index, int site, ThreadState t) {
    if (ON && !(AccessChecks.EPOCHS && t.ignoresHistory())) {
      writeArrayOutlined(array, index, site, t);
    }
  }

  @DontInline
  private static void writeArrayOutlined(Object array, int index, int site, ThreadState t) {
    writeArrayInline(array, index, site, t);
  }

  /** Checks an array store, with the test of the checked range compiled into the caller. */
  @ForceInline
  public static void writeArrayInline(Object array, int index, int site, ThreadState t) {
    if (needsCheck(array, index, t, true)) {
      writeElement(array, index, site, t);
    }
  }

  @DontInline
  private static void writeElement(Object array, int index, int site, ThreadState t) {
    checkElement(array, index, site, t, Moment.BEFORE_WRITE, true);
  }

  /** The two shortcuts that are compiled into the program: a lone thread, and a checked range. */
  @ForceInline
  private static boolean needsCheck(Object array, int index, ThreadState t, boolean write) {
    return ON
        && array != null
        && !(AccessChecks.EPOCHS && LoneThread.skips(t, array))
        && !(AccessChecks.skipsRepetitions() && CheckedRanges.contains(t, array, index, write));
  }

  /** Tries the other shortcuts in the order of their cost. */
  @ForceInline
  private static void checkElement(
      Object array, int index, int site, ThreadState t, Moment moment, boolean write) {
    try {
      if (AccessChecks.skipsRepetitions() && CheckedElements.trySkip(t, array, index, write)) {
        return;
      }
      TableShadow shadow = t.arrays.cached(array);
      if (shadow != null && trySkipRepetition(t, shadow, index, write)) {
        return;
      }
      if (HotSites.isEligible(site)) {
        if (write) {
          LibraryElementHooks.writeOutlined(array, index, site, t);
        } else {
          LibraryElementHooks.readOutlined(array, index, site, t);
        }
        return;
      }
      if (shadow == null
          || shadow.isStale()
          || !LoneThread.isFarOff(t)
          || t.inRuntime
          || FAST_PATH.ignores(site, write)) {
        findAndCheck(array, index, site, t, moment);
      } else if (!tryRecordOwn(shadow, index, site, t, write)) {
        checkInFull(array, shadow, index, t, site, moment);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  @DontInline
  private static boolean tryRecordOwn(
      TableShadow shadow, int index, int site, ThreadState t, boolean write) {
    return FAST_PATH.tryRecordOwnElement(t, shadow, index, site, write);
  }

  @DontInline
  static void findAndCheck(Object array, int index, int site, ThreadState t, Moment moment) {
    boolean write = moment.writes();
    if (StateShadows.trySkip(t, array) || t.inRuntime || FAST_PATH.ignores(site, write)) {
      return;
    }
    TableShadow shadow = StateShadows.recordOrFind(t, array, index, index + 1, 1, write, site);
    if (shadow != null
        && !trySkipRepetition(t, shadow, index, write)
        && !tryRecordOwn(shadow, index, site, t, write)) {
      checkInFull(array, shadow, index, t, site, moment);
    }
  }

  /** Returns true if the shadow shows that an access changes nothing, and notes the repetition. */
  @ForceInline
  private static boolean trySkipRepetition(
      ThreadState t, TableShadow shadow, int index, boolean write) {
    boolean isRedundant =
        (WORDS || AccessChecks.skipsRepetitions())
            && FAST_PATH.isRedundantAccess(t, shadow, index, write);
    if (isRedundant && AccessChecks.skipsRepetitions()) {
      CheckedRanges.noteRepetition(t, FAST_PATH, shadow, index, write);
    }
    return isRedundant;
  }

  @DontInline
  private static void checkInFull(
      Object array, TableShadow shadow, int index, ThreadState t, int site, Moment moment) {
    if (index < 0 || index >= shadow.length()) {
      return; // The access is about to fail.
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
