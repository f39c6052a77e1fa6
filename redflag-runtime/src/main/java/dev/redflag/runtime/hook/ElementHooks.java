package dev.redflag.runtime.hook;

import static dev.redflag.runtime.detector.InstalledFastPath.FAST_PATH;
import static dev.redflag.runtime.hook.AccessChecks.ON;
import static dev.redflag.runtime.hook.AccessChecks.WORDS;
import static dev.redflag.runtime.hook.AccessChecks.check;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Moment;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.race.Values;
import dev.redflag.runtime.shadow.ShadowTable;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.site.MemberOffsets;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * What happens at an access to one element of an array, by where its shadow is found: in the
 * thread's cache, in a variable of the method, or beside the field that has the array.
 */
public final class ElementHooks {
  private ElementHooks() {}

  @ForceInline
  public static void readArray(Object array, int index, int site) {
    if (ON) {
      readElement(array, index, site, Threads.current());
    }
  }

  /** The same, with the thread's state at hand. */
  @ForceInline
  public static void readArray(Object array, int index, int site, ThreadState t) {
    if (ON) {
      readElement(array, index, site, t);
    }
  }

  @DontInline
  private static void readElement(Object array, int index, int site, ThreadState t) {
    if (array == null) {
      return;
    }
    TableShadow shadow = WORDS ? t.arrays.cached(array) : null;
    if (shadow == null || !FAST_PATH.isRedundantRead(t, shadow, index)) {
      checkFound(array, shadow, index, t, site, Moment.READ);
    }
  }

  @ForceInline
  public static void writeArray(Object array, int index, int site) {
    if (ON) {
      writeElement(array, index, site, Threads.current());
    }
  }

  /** The same, with the thread's state at hand. */
  @ForceInline
  public static void writeArray(Object array, int index, int site, ThreadState t) {
    if (ON) {
      writeElement(array, index, site, t);
    }
  }

  @DontInline
  private static void writeElement(Object array, int index, int site, ThreadState t) {
    if (array == null) {
      return;
    }
    TableShadow shadow = WORDS ? t.arrays.cached(array) : null;
    if (shadow == null || !FAST_PATH.isRedundantWrite(t, shadow, index)) {
      checkFound(array, shadow, index, t, site, Moment.BEFORE_WRITE);
    }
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
      if (!t.needsNoRecord(array) && !FAST_PATH.ignores(site, moment.writes())) {
        TableShadow shadow = found != null ? found : t.arrays.shadowOf(array);
        checkNow(array, shadow, index, t, site, moment);
      }
    } catch (Throwable error) {
      Faults.caught("access to an array element", error);
    }
  }

  /** As {@link #readArray(Object, int, int)}, with the shadow of the last array at hand. */
  @ForceInline
  public static TableShadow readArray(
      Object array, int index, TableShadow lastShadow, ThreadState t, int site) {
    if (!WORDS) {
      if (ON && array != null) {
        checkFound(array, null, index, t, site, Moment.READ);
      }
      return null;
    }
    if (isShadowOf(array, lastShadow)) {
      if (!FAST_PATH.isRedundantRead(t, lastShadow, index)) {
        checkElement(array, lastShadow, index, t, site, Moment.READ);
      }
      return lastShadow;
    }
    return firstElement(array, index, t, site, Moment.READ);
  }

  /**
   * The same, in a loop that reads the same element in each turn: it is checked where that is the
   * first, or the last array another, whose shadow is not this one's.
   */
  @ForceInline
  public static TableShadow readArray(
      Object array, int index, TableShadow lastShadow, ThreadState t, boolean first, int site) {

    return first || !isShadowOf(array, lastShadow)
        ? readArray(array, index, lastShadow, t, site)
        : lastShadow;
  }

  /** As {@link #writeArray(Object, int, int)}, with the shadow of the last array at hand. */
  @ForceInline
  public static TableShadow writeArray(
      Object array, int index, TableShadow lastShadow, ThreadState t, int site) {
    if (!WORDS) {
      if (ON && array != null) {
        checkFound(array, null, index, t, site, Moment.BEFORE_WRITE);
      }
      return null;
    }
    if (isShadowOf(array, lastShadow)) {
      if (!FAST_PATH.isRedundantWrite(t, lastShadow, index)) {
        checkElement(array, lastShadow, index, t, site, Moment.BEFORE_WRITE);
      }
      return lastShadow;
    }
    return firstElement(array, index, t, site, Moment.BEFORE_WRITE);
  }

  @ForceInline
  private static boolean isShadowOf(Object array, TableShadow shadow) {
    return array != null && shadow != null && shadow.isFor(array);
  }

  /** An access to another array than the last one at its place. */
  @DontInline
  private static TableShadow firstElement(
      Object array, int index, ThreadState t, int site, Moment moment) {
    if (array == null) {
      return null;
    }
    try {
      if (t.needsNoRecord(array)) {
        return null;
      }
      TableShadow shadow = t.arrays.shadowOf(array);
      if (!isRedundant(t, shadow, index, moment)) {
        checkElement(array, shadow, index, t, site, moment);
      }
      return shadow.isKept() ? shadow : null;
    } catch (Throwable error) {
      Faults.caught("access to an array element", error);
      return null;
    }
  }

  private static boolean isRedundant(ThreadState t, TableShadow shadow, int index, Moment moment) {
    return moment.writes()
        ? FAST_PATH.isRedundantWrite(t, shadow, index)
        : FAST_PATH.isRedundantRead(t, shadow, index);
  }

  /**
   * As {@link #readArray(Object, int, int)}, where a field of {@code holder} has the array, and a
   * member beside it may have the array's shadow.
   */
  @ForceInline
  public static void readArray(
      Object array, int index, Object holder, Object kept, ThreadState t, long field, int site) {
    TableShadow shadow = WORDS ? (TableShadow) kept : null;
    if (ON
        && (shadow == null
            || !shadow.isFor(array)
            || !FAST_PATH.isRedundantRead(t, shadow, index))) {
      checkKept(array, index, holder, shadow, t, field, site, Moment.READ);
    }
  }

  /** The same for a store. */
  @ForceInline
  public static void writeArray(
      Object array, int index, Object holder, Object kept, ThreadState t, long field, int site) {
    TableShadow shadow = WORDS ? (TableShadow) kept : null;
    if (ON
        && (shadow == null
            || !shadow.isFor(array)
            || !FAST_PATH.isRedundantWrite(t, shadow, index))) {
      checkKept(array, index, holder, shadow, t, field, site, Moment.BEFORE_WRITE);
    }
  }

  /**
   * The shadow of an array that a field of {@code holder} has, for accesses that come: from the
   * member beside the field, or the thread's cache. Null where it is in neither; the first access
   * finds it then.
   */
  @ForceInline
  public static TableShadow shadowBeside(Object array, Object holder, Object kept, long field) {
    if (!WORDS || !ON) {
      return null;
    }
    TableShadow shadow = (TableShadow) kept;
    return shadow != null && shadow.isFor(array) && !shadow.isStale()
        ? shadow
        : putBeside(array, holder, field);
  }

  /** Puts the shadow beside the field, where the thread has it in its cache. */
  @DontInline
  private static TableShadow putBeside(Object array, Object holder, long field) {
    try {
      TableShadow shadow = array == null ? null : Threads.current().arrays.cached(array);
      if (shadow == null || shadow.isStale()) {
        return null;
      }
      keep(holder, shadow, field);
      return shadow;
    } catch (Throwable error) {
      Faults.caught("load of an array", error);
      return null;
    }
  }

  @DontInline
  private static void checkKept(
      Object array,
      int index,
      Object holder,
      TableShadow kept,
      ThreadState t,
      long field,
      int site,
      Moment moment) {
    try {
      if (array == null || t.needsNoRecord(array) || FAST_PATH.ignores(site, moment.writes())) {
        return;
      }
      TableShadow shadow = kept;
      if (kept == null || !kept.isOf(array)) {
        shadow = t.arrays.shadowOf(array);
        keep(holder, shadow, field);
      }
      checkNow(array, shadow, index, t, site, moment);
    } catch (Throwable error) {
      Faults.caught("access to an array element", error);
    }
  }

  /**
   * Keeps the shadow of an array beside the field that has the array. Who sees it, by a race too,
   * asks it for its array before it trusts it; another one may be put in its place at any time.
   */
  private static void keep(Object holder, TableShadow shadow, long field) {
    if (!shadow.isKept() || shadow.isLarge() || !ShadowTable.mayHold()) {
      return;
    }
    MemberOffsets offsets = ClassRecords.classRecord((int) (field >>> 32)).offsetsIn(holder);
    long offset = offsets == null ? -1 : offsets.shadow((int) field);
    if (offset >= 0) {
      Memory.U.putReferenceRelease(holder, offset, shadow);
    }
  }

  @DontInline
  private static void checkElement(
      Object array, TableShadow found, int index, ThreadState t, int site, Moment moment) {
    try {
      checkNow(array, found, index, t, site, moment);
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
    int added = t.history.added();
    if (check(t, shadow, index, site, moment.writes())) {
      Races.element(t, array, index, site, moment);
    }
    Values.note(t, added, array, index, site, moment);
  }
}
