package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.FrozenWord;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Rule 1: a thread replaces an empty word, or one of its own, with a plain store. If another thread
 * accesses the location at the same moment, the two can miss each other until the next access.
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
    if (!isOwn(t, r)) {
      return !write
          && FrozenWord.isFrozen(r)
          && FrozenReads.tryRecord(t, base, w, r, site, hasPass);
    }
    boolean isOrdered = isOwn(t, w) || (!write && w != Epoch.LOCKED && t.knows(w));
    if (!isOrdered || !(hasPass || Passes.trySkipTrace(t, site))) {
      return false;
    }
    t.epochUsed = true;
    Memory.U.putLong(base, write ? writeOffset : readOffset, Epoch.at(t.epoch, site));
    HotCounts.OWNER_STORES.add();
    return true;
  }

  /** Returns true for an empty word too. No thread has the id of a locked or shared word. */
  @ForceInline
  public static boolean isOwn(ThreadState t, long word) {
    return Epoch.thread(word) == t.number || word == Epoch.NONE;
  }
}
