package dev.redflag.detectors.fasttrack;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.hot.OwnerStores;
import dev.redflag.runtime.hot.Passes;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.shadow.ElementRuns;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/**
 * The exclusive rules for the most common access that changes a shadow: the first of an epoch, by
 * the only thread that the location's words name. At a hot site, the thread may also take over a
 * location whose words happen before it.
 *
 * <p>The protocol is that of {@link LockFreeRules}. A thread that finds a concurrent change puts
 * its old word back and leaves the access to the general path. If its new word is gone by then, the
 * thread that replaced it has checked it.
 */
@NullMarked
final class OwnerAccesses {
  private OwnerAccesses() {}

  /** Records an access to a field of an object. Returns false if the general path must do so. */
  @ForceInline
  static boolean tryRecordField(
      ThreadState t, Object target, long slot, int site, boolean write, boolean isHot) {
    if (FastTrackAtomics.mayExist(target, site)) {
      return false;
    }
    long changed = write ? Slot.writeOffset(slot) : Slot.readOffset(slot);
    long other = write ? Slot.readOffset(slot) : Slot.writeOffset(slot);
    long previous = Memory.U.getLong(target, changed);
    long otherWord = Memory.U.getLong(target, other);
    if (!tryReplace(t, target, changed, previous, otherWord, site, isHot)) {
      return false;
    }
    if (Memory.U.getLongVolatile(target, other) == otherWord
        && !FastTrackAtomics.mayExist(target, site)) {
      SecondLooks.add(
          t, target, slot, site, write, write ? previous : otherWord, write ? otherWord : previous);
      return true;
    }
    undo(t, target, changed, previous, site);
    return false;
  }

  /**
   * Records a write to an object that no other thread can have, so a plain store is exact. The
   * fence keeps it before the store that publishes the object.
   */
  @ForceInline
  static boolean tryRecordUnshared(ThreadState t, Object target, long slot, int site) {
    if (t.heldReads != null || !Stacks.trySkip(t, site)) {
      return false;
    }
    Memory.U.putLong(target, Slot.writeOffset(slot), Epoch.at(t.useEpoch(), site));
    Memory.U.storeStoreFence();
    return true;
  }

  /** Records an access to an array element. Returns false if the general path must do so. */
  @ForceInline
  static boolean tryRecordElement(
      ThreadState t, TableShadow shadow, int index, int site, boolean write, boolean isHot) {
    if (index < 0 || index >= shadow.length() || shadow.isStale()) {
      return false;
    }
    long[] words = shadow.words(index);
    if (words == null) {
      words = RangedAccesses.createChunk(t, shadow, index, site);
    }
    int ranges = RangedAccesses.state(words, shadow, index);
    if (words == null || ElementRuns.isOpen(ranges) || shadow.atomics() != null) {
      return false;
    }
    int i = TableShadow.wordIndex(index);
    int changed = write ? i : i + 1;
    int other = write ? i + 1 : i;

    long previous = words[changed];
    long otherWord = words[other];
    if (!tryReplace(t, words, offset(changed), previous, otherWord, site, isHot)) {
      return false;
    }
    if (Memory.U.getLongVolatile(words, offset(other)) == otherWord
        && RangedAccesses.state(words, shadow, index) == ranges
        && shadow.atomics() == null) {
      return true;
    }
    undo(t, words, offset(changed), previous, site);
    return false;
  }

  @ForceInline
  private static boolean tryReplace(
      ThreadState t, Object base, long offset, long previous, long other, int site, boolean isHot) {
    if (!isOrdered(t, previous, isHot)
        || !isOrdered(t, other, isHot)
        || t.isPresent(previous)
        || t.heldReads != null
        || !(isHot ? Passes.trySkipTrace(t, site) : Stacks.trySkip(t, site))) {
      return false;
    }
    return Memory.U.compareAndSetLong(base, offset, previous, Epoch.at(t.useEpoch(), site));
  }

  /** A locked word has the bit of a shared one. */
  @ForceInline
  private static boolean isOrdered(ThreadState t, long word, boolean isHot) {
    return OwnerStores.isOwn(t, word) || (isHot && !Epoch.isShared(word) && t.knows(word));
  }

  private static void undo(ThreadState t, Object base, long offset, long previous, int site) {
    Memory.U.compareAndSetLong(base, offset, Epoch.at(t.epoch, site), previous);
  }

  @ForceInline
  private static long offset(int index) {
    return Memory.LONGS + ((long) index << 3);
  }
}
