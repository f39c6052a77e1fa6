package dev.redflag.detectors.fasttrack;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.FrozenWord;
import dev.redflag.runtime.hot.FrozenReads;
import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Applies the rules to one location that is in no range: without the location's lock if possible,
 * otherwise with it. Each method returns whether the access races.
 *
 * <p>The lock is released by a direct release store. That store also publishes the read word and
 * the read vector, and it needs less stack than taking the lock did.
 */
@NullMarked
final class SingleAccesses {
  private SingleAccesses() {}

  /** Checks and records a read. */
  @DontInline
  static boolean read(
      ThreadState t,
      Object base,
      long slot,
      Object side,
      int site,
      @Nullable FastTrackCounts counts) {
    long w = ShadowWords.writeWord(base, slot);
    long r = ShadowWords.readWord(base, slot);
    boolean recorded = false;
    if (LockFreeRules.isOrdered(t, w, r)) {
      recorded = LockFreeRules.tryReadExclusive(t, base, slot, site, w, r);
      if (recorded && counts != null) {
        counts.readExclusive++;
      }
    } else if (Epoch.isShared(r) && w != Epoch.LOCKED && FastTrackRules.happensBefore(w, t)) {
      if (FrozenWord.isFrozen(r)
          && HotSites.isHot(site)
          && FrozenReads.tryRecord(t, base, w, r, site)) {
        return false;
      }
      recorded =
          side instanceof TableShadow shadow
              ? LockFreeRules.tryReadSharedInTable(t, base, slot, shadow, site, w, r, counts)
              : LockFreeRules.tryReadSharedInField(t, base, slot, side, site, w, counts);
      if (recorded) {
        FrozenReads.onSharedRead(t, base, Slot.readOffset(slot), r, site);
      }
    }
    return recorded ? false : readLocked(t, base, slot, side, site, counts);
  }

  @DontInline
  private static boolean readLocked(
      ThreadState t,
      Object base,
      long slot,
      Object side,
      int site,
      @Nullable FastTrackCounts counts) {
    long writeOffset = Slot.writeOffset(slot);
    t.epochUsed = true;
    boolean race;
    long w = ShadowWords.lock(base, slot);
    try {
      if (counts != null) {
        counts.countRead(t, w, ShadowWords.readWord(base, slot));
      }
      race = FastTrackRules.read(t, base, slot, side, site, w);
    } finally {
      Memory.U.putLongRelease(base, writeOffset, w);
    }
    Stacks.remember(t, site);
    return race;
  }

  /** Checks and records a write. */
  @DontInline
  static boolean write(
      ThreadState t,
      Object base,
      long slot,
      Object side,
      int site,
      @Nullable FastTrackCounts counts) {
    long w = ShadowWords.writeWord(base, slot);
    long r = ShadowWords.readWord(base, slot);
    boolean recorded = false;
    if (LockFreeRules.isOrdered(t, w, r)) {
      recorded = LockFreeRules.tryWriteExclusive(t, base, slot, site, w, r);
      if (recorded && counts != null) {
        counts.writeExclusive++;
      }
    }
    return recorded ? false : writeLocked(t, base, slot, side, site, counts);
  }

  @DontInline
  private static boolean writeLocked(
      ThreadState t,
      Object base,
      long slot,
      Object side,
      int site,
      @Nullable FastTrackCounts counts) {
    long writeOffset = Slot.writeOffset(slot);
    t.epochUsed = true;
    boolean race;
    long w = ShadowWords.lock(base, slot);
    try {
      long r = ShadowWords.readWord(base, slot);
      race = FastTrackRules.write(t, base, slot, side, site, w);
      if (counts != null) {
        counts.countWrite(t, w, r, race);
      }
      w = Epoch.at(t.epoch, site); // W_x := E_t
    } finally {
      Memory.U.putLongRelease(base, writeOffset, w);
    }
    Stacks.remember(t, site);
    return race;
  }

  /** Checks an access against the recorded plain accesses, without recording it. */
  static boolean check(
      ThreadState t, Object base, long slot, Object side, int site, boolean write) {
    long writeOffset = Slot.writeOffset(slot);
    long w = ShadowWords.lock(base, slot);
    try {
      if (FastTrackRules.racesWithWrite(t, w)) {
        return true;
      }
      if (!write) {
        return false;
      }
      long r = ShadowWords.readWord(base, slot);
      return Epoch.isShared(r)
          ? FastTrackRules.racesWithReads(t, SharedReaders.get(r, slot, side, site))
          : FastTrackRules.racesWithRead(t, r);
    } finally {
      Memory.U.putLongRelease(base, writeOffset, w);
    }
  }
}
