package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.FrozenWord;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Rule 1: a field's owner records its access with a plain store, if it has a {@linkplain Passes
 * pass} for the site. The owner is the thread that has made the latest read, or the only access.
 *
 * <p>The words alone show the owner, so nothing has to be revoked. Any access by another thread
 * replaces one of them, and the former owner's next test then sees that word.
 */
public final class OwnerStores {
  private OwnerStores() {}

  /**
   * Records a read that is no repetition, in the commonest case: the thread has a pass, and has
   * made both earlier accesses. The field has no history beside its words.
   */
  @ForceInline
  public static boolean tryRecordRead(
      ThreadState t, Object base, long readOffset, long w, long r, int site) {
    long epoch = t.epoch;
    if ((((w ^ epoch) | (r ^ epoch)) & Epoch.THREAD_MASK) != 0 || r == Epoch.NONE) {
      return false;
    }
    t.epochUsed = true;
    Memory.U.putLong(base, readOffset, Epoch.at(epoch, site));
    return true;
  }

  /**
   * Records an access that is no repetition, by this rule or as a frozen read. The thread has a
   * pass, and the field has no history beside its words and its readers.
   *
   * @param base the object that holds the words
   * @return false if the detector must record the access
   */
  @ForceInline
  public static boolean tryRecord(ThreadState t, Object base, long slot, int site, boolean write) {
    long w = Memory.U.getLong(base, Slot.writeOffset(slot));
    long r = Memory.U.getLong(base, Slot.readOffset(slot));
    if (HotCounts.ON && (write ? t.isPresent(w) : t.hasRead(w, r))) {
      return false;
    } else if (!isOwner(t, w, r)) {
      return !write && FrozenWord.isFrozen(r) && FrozenReads.tryRecord(t, base, w, r, site);
    }
    long offset = write ? Slot.writeOffset(slot) : Slot.readOffset(slot);
    Memory.U.putLong(base, offset, Epoch.at(t.useEpoch(), site));
    HotCounts.OWNER_STORES.add();
    return true;
  }

  @ForceInline
  private static boolean isOwner(ThreadState t, long w, long r) {
    return Epoch.thread(w) == t.number
        ? isOwn(t, r) && (t.number != 0 || (w | r) != Epoch.NONE)
        : Epoch.thread(r) == t.number && (w == Epoch.NONE || (w != Epoch.LOCKED && t.knows(w)));
  }

  /** Returns true for an empty word too. No thread has the id of a locked or shared word. */
  @ForceInline
  public static boolean isOwn(ThreadState t, long word) {
    return Epoch.thread(word) == t.number || word == Epoch.NONE;
  }
}
