package dev.redflag.detectors.fasttrack;

import static dev.redflag.detectors.fasttrack.FastTrackRules.happensBefore;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.ReaderMark;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.shadow.ReadPlane;
import dev.redflag.runtime.shadow.ReadSets;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.site.SideAccess;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The rules of {@link FastTrackRules} for accesses that do not race, without the location's lock.
 * Each {@code try} method returns whether it recorded the access. If not, the caller applies the
 * rules under the lock.
 *
 * <p>A writer replaces the write word and then loads the read word again. A reader replaces the
 * read word, or its entry of the read vector, and then loads the write word again. A full fence
 * separates the two steps, so of two simultaneous accesses at least one sees the other. For that
 * reason the caller may pass words that it loaded plainly.
 */
@NullMarked
final class LockFreeRules {
  private LockFreeRules() {}

  /** Returns whether the last write and the only recorded read happen before the thread. */
  static boolean isOrdered(ThreadState t, long w, long r) {
    return w != Epoch.LOCKED && !Epoch.isShared(r) && happensBefore(w, t) && happensBefore(r, t);
  }

  /** [FT READ EXCLUSIVE], for words that are {@linkplain #isOrdered ordered}. */
  static boolean tryReadExclusive(ThreadState t, Object base, long slot, int site, long w, long r) {
    t.epochUsed = true;
    if (!ShadowWords.tryReplaceReadWord(base, slot, r, Epoch.at(t.epoch, site))) {
      return false;
    }
    if (ShadowWords.writeWord(base, slot) != w) {
      return false; // the writer may not have seen this read
    }
    Stacks.remember(t, site);
    return true;
  }

  /** [FT WRITE EXCLUSIVE], for words that are {@linkplain #isOrdered ordered}. */
  static boolean tryWriteExclusive(
      ThreadState t, Object base, long slot, int site, long w, long r) {
    t.epochUsed = true;
    if (!ShadowWords.tryReplaceWriteWord(base, slot, w, Epoch.at(t.epoch, site))) {
      return false;
    }
    if (ShadowWords.readWord(base, slot) != r) {
      return false; // the reader has not seen this write
    }
    Stacks.remember(t, site);
    return true;
  }

  /** [FT READ SHARED] for a table shadow whose last write happens before the thread. */
  @DontInline
  static boolean tryReadSharedInTable(
      ThreadState t,
      Object base,
      long slot,
      TableShadow shadow,
      int site,
      long w,
      long r,
      @Nullable FastTrackCounts counts) {
    int location = Slot.ordinal(slot);
    ReadPlane plane = t.arrays.findPlane(shadow, t.number);
    if (plane == null) {
      plane = shadow.makeReadPlanes().get(t.number);
    } else if (t.isPresent(plane.word(location))) {
      markReader(t, base, slot, counts);
      return true;
    }
    t.epochUsed = true;
    plane.put(location, Epoch.at(t.epoch, site));
    // A thread that repeated its read in an earlier epoch is likely to repeat it in this one.
    long marked = t.hadMark(r) ? t.marked(r) : r;
    boolean fenced = marked != r && ShadowWords.tryReplaceReadWord(base, slot, r, marked);
    if (!fenced) {
      Memory.U.fullFence();
    }
    if (ShadowWords.writeWord(base, slot) != w
        || !Epoch.isShared(ShadowWords.readWord(base, slot))) {
      return false;
    }
    finishSharedRead(t, site, counts);
    return true;
  }

  /**
   * [FT READ SHARED] for a field whose last write happens before the thread, if the thread is
   * already among its readers. A thread that takes the lock after the write word is loaded again
   * sees the new read. One that held the lock earlier has finished, and the set shows whether it
   * dropped or copied the old entry.
   */
  @DontInline
  @SuppressWarnings("ReferenceEquality")
  static boolean tryReadSharedInField(
      ThreadState t,
      Object base,
      long slot,
      Object side,
      int site,
      long w,
      @Nullable FastTrackCounts counts) {
    ReadSets sets = SideAccess.find(side, site);
    long[] set = sets == null ? null : sets.get(Slot.ordinal(slot));
    if (sets == null || set == null) {
      return false;
    }
    long previous = ReadSets.wordOf(set, t.number);
    if (previous == Epoch.NONE) {
      return false;
    }
    if (t.isPresent(previous)) {
      markReader(t, base, slot, counts);
      return true;
    }
    long now = Epoch.at(t.epoch, site);
    t.epochUsed = true;
    if (hasObsoleteEntry(t, set)) {
      return false;
    }
    if (!ReadSets.replace(set, previous, now)) {
      return false;
    }
    if (ShadowWords.writeWord(base, slot) != w
        || sets.get(Slot.ordinal(slot)) != set
        || ReadSets.wordOf(set, t.number) != now) {
      return false;
    }
    finishSharedRead(t, site, counts);
    return true;
  }

  /** Returns whether another thread's read can be dropped from a set, which needs the lock. */
  private static boolean hasObsoleteEntry(ThreadState t, long[] set) {
    for (long read : set) {
      if (read != Epoch.NONE && Epoch.thread(read) != t.number && t.knows(read)) {
        return true;
      }
    }
    return false;
  }

  private static void finishSharedRead(ThreadState t, int site, @Nullable FastTrackCounts counts) {
    if (counts != null) {
      counts.readShared++;
    }
    Stacks.remember(t, site);
  }

  /** Adds a {@link ReaderMark}, so that the thread's further reads in this epoch are inlined. */
  private static void markReader(
      ThreadState t, Object base, long slot, @Nullable FastTrackCounts counts) {
    if (counts != null) {
      counts.readSharedSameEpoch++;
    }
    long r = ShadowWords.readWord(base, slot);
    long marked = Epoch.isShared(r) ? t.marked(r) : r;
    if (marked != r) {
      // This fails if a writer has dropped the readers meanwhile.
      ShadowWords.tryReplaceReadWord(base, slot, r, marked);
    }
  }
}
