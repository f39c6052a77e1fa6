package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.FrozenWord;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Rule 1: a thread that is ordered after both words of a location replaces one of them without the
 * detector's lock. The location's owner, which has made the latest access, uses a plain store.
 */
public final class OwnerStores {
  private OwnerStores() {}

  /**
   * Records an access at a hot site, by this rule or as a frozen read. The location has no history
   * beside its words and its readers.
   *
   * @param base the object that holds the words
   * @param hasPass true if the caller has seen that the thread has a pass for the site
   * @return false if the exact rules must record the access
   */
  @ForceInline
  public static boolean tryRecord(
      ThreadState t,
      Object base,
      long writeOffset,
      long readOffset,
      int site,
      boolean write,
      boolean hasPass) {
    long w = Memory.U.getLong(base, writeOffset);
    long r = Memory.U.getLong(base, readOffset);
    if ((!hasPass && t.heldReads != null)
        || (HotCounts.ON && (write ? t.isPresent(w) : t.hasRead(w, r)))) {
      return false;
    }
    if (FrozenWord.isFrozen(r)) {
      return !write && FrozenReads.tryRecord(t, base, w, r, site, hasPass);
    }
    boolean isOwner =
        Epoch.thread(w) == t.number ? isOwn(t, r) : (Epoch.thread(r) == t.number && isKnown(t, w));
    // A locked word has the bit of a shared one.
    boolean isOrdered =
        ((w | r) & Epoch.SHARED) == 0 && (isOwner || (isKnown(t, r) && isKnown(t, w)));
    if (!isOrdered || !(hasPass || Passes.trySkipTrace(t, site))) {
      return false;
    }
    t.epochUsed = true;
    long offset = write ? writeOffset : readOffset;
    long word = Epoch.at(t.epoch, site);
    if (isOwner) {
      Memory.U.putLong(base, offset, word);
      HotCounts.OWNER_STORES.add();
      return true;
    }
    return tryTakeOver(
        base, offset, write ? w : r, word, write ? readOffset : writeOffset, write ? r : w);
  }

  /** Replaces one word, and then looks at the other again, so that two newcomers see each other. */
  @ForceInline
  private static boolean tryTakeOver(
      Object base, long offset, long previous, long word, long otherOffset, long other) {
    if (!Memory.U.compareAndSetLong(base, offset, previous, word)) {
      return false;
    } else if (Memory.U.getLongVolatile(base, otherOffset) == other) {
      return true;
    }
    Memory.U.compareAndSetLong(base, offset, word, previous);
    return false;
  }

  @ForceInline
  private static boolean isKnown(ThreadState t, long word) {
    return word == Epoch.NONE || t.knows(word);
  }

  /** Returns true for an empty word too. No thread has the id of a locked or shared word. */
  @ForceInline
  public static boolean isOwn(ThreadState t, long word) {
    return Epoch.thread(word) == t.number || word == Epoch.NONE;
  }
}
