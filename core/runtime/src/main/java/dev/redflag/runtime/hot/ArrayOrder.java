package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.Footprint;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * FastTrack for an array as one variable. While it finds no race, no element can have one. Its
 * write word stands for all writes, its read word for the exact reads, and the footprints for the
 * other reads.
 *
 * <p>The first conflict <em>divides</em> the array for good: its elements are then checked exactly,
 * and against the footprints. It also cools both sites, so a site whose arrays are used like the
 * slots of a ring buffer stays exact.
 */
public final class ArrayOrder {
  private ArrayOrder() {}

  /** Precedes an access that the exact rules check. */
  @ForceInline
  public static void onExactAccess(ThreadState t, TableShadow shadow, int site, boolean write) {
    if (HotSites.ON
        && !shadow.isDivided
        && !t.isPresent(shadow.lastWrite)
        && (write || !t.isPresent(shadow.lastRead))) {
      recordExact(t, shadow, site, write);
    }
  }

  @DontInline
  private static void recordExact(ThreadState t, TableShadow shadow, int site, boolean write) {
    long now = Epoch.at(t.useEpoch(), site);
    if (write) {
      recordWrite(t, shadow, now);
    } else {
      recordRead(t, shadow, now);
    }
    long earlier = conflict(t, shadow, write);
    if (earlier != Epoch.NONE) {
      divide(shadow, site, earlier);
    }
  }

  /** Leaves an unordered write word in its place, where the caller finds it. */
  private static void recordWrite(ThreadState t, TableShadow shadow, long now) {
    long w;
    do {
      w = shadow.lastWrite;
    } while (t.knows(w) && !shadow.tryReplaceLastWrite(w, now));
  }

  private static void recordRead(ThreadState t, TableShadow shadow, long now) {
    long r;
    do {
      r = shadow.lastRead;
    } while (r != Epoch.SHARED && !shadow.tryReplaceLastRead(r, t.knows(r) ? now : Epoch.SHARED));
  }

  /** Returns an unordered access that conflicts with one of the thread, or an empty word. */
  @ForceInline
  private static long conflict(ThreadState t, TableShadow shadow, boolean write) {
    long w = shadow.lastWrite;
    if (!t.knows(w)) {
      return w;
    } else if (!write) {
      return Epoch.NONE;
    }
    long r = shadow.lastRead;
    if (r != Epoch.SHARED && !t.knows(r)) {
      return r;
    }
    for (Footprint reads = shadow.footprints(false); reads != null; reads = reads.next) {
      long word = reads.word;
      if (!t.knows(word)) {
        return word;
      }
    }
    return Epoch.NONE;
  }

  private static void divide(TableShadow shadow, int site, long earlier) {
    shadow.isDivided = true;
    HotSites.cool(site, earlier);
    HotCounts.DIVIDED_ARRAYS.add();
  }

  /** Returns true if an access is certainly ordered after all that it could conflict with. */
  @ForceInline
  static boolean isOrdered(ThreadState t, TableShadow shadow, boolean write) {
    return !shadow.isDivided
        && !(write && shadow.lastRead == Epoch.SHARED)
        && conflict(t, shadow, write) == Epoch.NONE;
  }

  /**
   * Follows the first access of an epoch that a footprint has recorded. As in {@link OwnerStores},
   * a thread needs no fence to replace a word of its own.
   *
   * @return false if the exact rules must check the access after all
   */
  @ForceInline
  static boolean tryConfirm(
      ThreadState t, TableShadow shadow, long now, boolean write, boolean isNewThread) {
    if (!write) {
      if (isNewThread) {
        Memory.U.fullFence();
      }
      return !isNewThread || isOrdered(t, shadow, false);
    }
    long w = shadow.lastWrite;
    if (!isNewThread && Epoch.thread(w) == t.number) {
      shadow.setLastWritePlainly(now);
      return true;
    }
    return t.knows(w) && shadow.tryReplaceLastWrite(w, now) && confirmWrite(t, shadow);
  }

  /** The write word is already present, so the exact rules would not look for a conflict again. */
  @ForceInline
  private static boolean confirmWrite(ThreadState t, TableShadow shadow) {
    if (isOrdered(t, shadow, true)) {
      return true;
    }
    shadow.isDivided = true;
    return false;
  }
}
