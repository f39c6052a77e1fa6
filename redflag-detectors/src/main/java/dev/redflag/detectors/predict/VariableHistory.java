package dev.redflag.detectors.predict;

import dev.redflag.runtime.clock.Epoch;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The recent accesses to one variable. Not thread-safe. */
@NullMarked
public final class VariableHistory {
  /** The head of a list that runs from the newest access to the oldest. */
  @Nullable PastAccess newest;

  private @Nullable PastAccess lastWrite;

  /** Makes a thread's latest event depend on the write that it reads. */
  void readLastWrite(Timeline reader) {
    PastAccess write = lastWrite;
    if (write != null
        && write.thread != reader
        && reader.others.get(write.thread.id) < write.index) {
      reader.dependOn(write.others.with(write.thread.id, write.index));
    }
  }

  /**
   * Records a thread's latest event as an access. If the history is full, it drops the oldest
   * access that a newer one of the same thread and site resembles, or else the oldest of all.
   *
   * @return whether an access was dropped
   */
  @SuppressWarnings("ReferenceEquality") // a clock is replaced only when it grows
  boolean add(Timeline thread, boolean write, long word, int capacity) {
    int size = 0;
    PastAccess beforeOldest = null;
    PastAccess beforeSimilar = null;
    PastAccess previous = null;
    for (PastAccess access = newest; access != null; access = access.older) {
      if (access.thread == thread
          && access.write == write
          && Epoch.site(access.word) == Epoch.site(word)) {
        if (access.others == thread.others && access.index > thread.lastAcquire) {
          access.moveToPresent(word);
          lastWrite = write ? access : lastWrite;
          return false;
        }
        beforeSimilar = previous;
      }
      beforeOldest = previous;
      previous = access;
      size++;
    }
    PastAccess added = new PastAccess(thread, write, word);
    added.older = newest;
    newest = added;
    lastWrite = write ? added : lastWrite;
    PastAccess before = beforeSimilar != null ? beforeSimilar : beforeOldest;
    if (size < capacity || before == null || before.older == null) {
      return false;
    }
    PastAccess dropped = before.older;
    before.older = dropped.older;
    dropped.older = null;
    return true;
  }
}
