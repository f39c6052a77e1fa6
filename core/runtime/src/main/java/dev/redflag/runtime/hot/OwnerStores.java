package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.FrozenWord;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Rule 1: a thread that is ordered after both words of a location replaces one of them with a plain
 * store. If another thread accesses the location at the same moment, one access can be missed.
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
    // A locked word has the bit of a shared one.
    boolean isOrdered = ((w | r) & Epoch.SHARED) == 0 && isKnown(t, r) && isKnown(t, w);
    if (!isOrdered || !(hasPass || Passes.trySkipTrace(t, site))) {
      return false;
    }
    t.epochUsed = true;
    Memory.U.putLong(base, write ? writeOffset : readOffset, Epoch.at(t.epoch, site));
    HotCounts.OWNER_STORES.add();
    return true;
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
