package dev.redflag.runtime.hook;

import static dev.redflag.runtime.detector.InstalledFastPath.FAST_PATH;
import static dev.redflag.runtime.hook.AccessChecks.ON;
import static dev.redflag.runtime.hook.AccessChecks.WORDS;

import dev.redflag.runtime.jdk.objects.locations.StateShadows;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.CheckedRanges;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks a progression: elements at a constant distance that one site has accessed since the thread
 * last synchronized. They share one look-up of the array's shadow.
 */
@NullMarked
public final class ProgressionHooks {
  private ProgressionHooks() {}

  /**
   * Adds an access to the progression in {@code kept}, or checks that one and begins another.
   *
   * @return the first index of the progression that the access belongs to
   */
  @ForceInline
  @SuppressWarnings("ReferenceEquality")
  public static int advance(
      @Nullable Object array,
      int index,
      @Nullable Object kept,
      int first,
      int next,
      int step,
      ThreadState t,
      int site,
      boolean write) {
    if (index == next && array == kept) {
      return first;
    }
    if (kept != null) {
      checkInterrupted(kept, first, next, step, t, site, write);
    }
    return index;
  }

  @DontInline
  private static void checkInterrupted(
      Object array, int first, int next, int step, ThreadState t, int site, boolean write) {
    check(array, first, next, step, t, site, write);
  }

  /**
   * Checks the elements {@code first}, {@code first + step} and so on, without {@code next}. The
   * last of them may be out of bounds.
   *
   * @param array null if the site has accessed nothing
   * @param step any number but 0
   */
  @ForceInline
  public static void check(
      @Nullable Object array,
      int first,
      int next,
      int step,
      ThreadState t,
      int site,
      boolean write) {
    if (!ON || array == null) {
      return;
    }
    int from = step > 0 ? first : next - step;
    int to = (step > 0 ? next - step : first) + 1;
    if (step == 1 || step == -1) {
      RangeHooks.run(array, from, to, t, site, write);
    } else if (!RangeHooks.isSkipped(array)) {
      checkStrided(array, from, to, step > 0 ? step : -step, t, site, write);
    }
  }

  @DontInline
  private static void checkStrided(
      Object array, int from, int to, int stride, ThreadState t, int site, boolean write) {
    try {
      boolean cached = AccessChecks.skipsRepetitions();
      if ((cached && CheckedRanges.contains(t, array, from, to, write)) || t.inRuntime) {
        return;
      }
      if (StateShadows.trySkip(t, array)) {
        return;
      }
      TableShadow shadow = StateShadows.recordOrFind(t, array, from, to, stride, write, site);
      if (shadow == null) {
        return;
      }
      if (!shadow.isKept()) {
        ShadowRoom.leftOut();
        return;
      }
      int end = Math.min(to, shadow.length());
      int i = from < 0 ? from + stride : from;
      int first = i;
      int added = t.history.added();
      boolean isRepetition = cached;
      while (i >= 0 && i < end) {
        if ((WORDS || cached) && FAST_PATH.isRedundantAccess(t, shadow, i, write)) {
          i += stride;
        } else {
          isRepetition = false;
          i = checkFrom(array, shadow, i, end, stride, t, site, write);
        }
      }
      Stacks.noteObject(t, added, array);
      if (isRepetition && i != first) {
        CheckedRanges.noteRepetition(t, FAST_PATH, shadow, first, write);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  /** Checks at least the element {@code from}, and returns the next one that needs a check. */
  @DontInline
  private static int checkFrom(
      Object array,
      TableShadow shadow,
      int from,
      int end,
      int stride,
      ThreadState t,
      int site,
      boolean write) {
    int next = FAST_PATH.recordStrided(t, shadow, from, end, stride, site, write);
    if (next != from) {
      return next;
    }
    if (!FAST_PATH.tryRecordOwnElement(t, shadow, from, site, write)
        && AccessChecks.check(t, shadow, from, site, write)) {
      Races.element(t, array, from, site, write);
    }
    return from + stride;
  }
}
